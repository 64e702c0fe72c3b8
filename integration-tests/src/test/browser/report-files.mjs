// Saves each report of the console as CSV, in Tokyo's time, and the totals also as the page has them.
// Arguments: the console's address, and the folder for the files.
import { writeFile } from "node:fs/promises";
import { newPage } from "./browser.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";

const [address, folder] = process.argv.slice(2);

await withHeadlessShell(async (browser) => {
  const page = await newPage(browser, { timezoneId: "Asia/Tokyo" });
  for (const report of ["", "users", "groups", "resources", "hosts", "failures", "usage", "events"]) {
    await page.goto(`${address}#view=reports&only=${report}`);
    await page.reload();
    const table = page.getByRole("table").last();
    await table.waitFor();
    const [saved] = await Promise.all(
      [page.waitForEvent("download"), page.getByRole("button", { name: "Download CSV" }).click()]);
    await saved.saveAs(`${folder}/${report || "days"}.csv`);
    const heads = await table.getByRole("columnheader").allTextContents();
    await writeFile(`${folder}/${report || "days"}.heads`, heads.join("\n"));
  }
});
