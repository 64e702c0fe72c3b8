// The console of an auditor who may not see who worked when: part of roles.mjs.

export async function lookUpAUser(page) {
  const overview = page.url();
  await page.getByRole("searchbox", { name: "User, host" }).fill("zoe");
  await page.keyboard.press("Enter");
  await page.getByText("No session. Your role cannot see this user's requests.").waitFor();
  await page.goto(overview);
}
