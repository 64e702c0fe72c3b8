// A user clicks a desktop whose machine is off, waits for it, and types a line that ends with a log-off: PowerStories
// and TemplateStories.
import { awaitTerminal, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password, line, progress = "Starting your desktop"] = process.argv.slice(2);

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "on-demand", exact: true }).click();
  await page.getByText(progress).waitFor();
  console.log("starting");
  await awaitTerminal(page);
  await page.locator("canvas").click();
  await page.keyboard.type(`${line}\n`, { delay: 20 });
  await page.getByText("You have been logged off").waitFor({ timeout: 300_000 });
});
