// What a person does whose password has expired.

async function choosePassword(page, password, repeated = password) {
  await page.getByLabel("New password").fill(password);
  await page.getByLabel("Repeat it").fill(repeated);
  await page.getByRole("button", { name: "Change password and sign in" }).click();
}

// Makes two mistakes first. "reason" is what the system says of a password of three letters.
export async function changePassword(page, password, reason) {
  await choosePassword(page, password, `${password}!`);
  await page.getByText("The two passwords aren’t the same.").waitFor();
  await choosePassword(page, "abc");
  await page.getByText(reason).waitFor();
  await choosePassword(page, password);
}
