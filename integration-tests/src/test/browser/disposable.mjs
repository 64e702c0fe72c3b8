// A user waits for a desktop of a pool that is then declared disposable, and is told so wherever it matters:
// TemplateStories.
import { awaitTerminal, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password] = process.argv.slice(2);
const WARNING = "Files saved here are deleted after you log off.";

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "on-demand", exact: true }).click();
  page.setDefaultTimeout(300_000);
  await awaitTerminal(page);
  page.setDefaultTimeout(60_000);

  await page.locator("#upload[title*='50 GB']").waitFor({ state: "attached" });
  await page.locator("#picker").setInputFiles({ name: "essay.txt", mimeType: "text/plain", buffer: Buffer.from("a") });
  await page.getByText(`to “Uploads” in your home folder. ${WARNING}`).waitFor();
  await page.screenshot({ path: `${process.env.LAB_LOG}.upload.png` });

  const home = await page.context().newPage();
  await home.goto(portal);
  const tile = home.locator(".tile", { hasText: "on-demand" });
  await tile.getByText(WARNING).waitFor();
  await home.screenshot({ path: `${process.env.LAB_LOG}.tile.png` });
  await tile.getByRole("button").last().click();
  await home.getByRole("dialog").getByText(WARNING).waitFor();
  await home.close();

  await page.locator("#log-off").dispatchEvent("click");
  await page.getByRole("dialog").getByText(WARNING).waitFor();
  await page.screenshot({ path: `${process.env.LAB_LOG}.log-off.png` });
  await page.locator("#log-off-confirm").click();
  await page.getByRole("heading", { name: "Logged off" }).waitFor();
});
