// An administrator's pages of the console, in the site that console.mjs leaves behind.
// Arguments: the console's address, and the file to save a backup to.
import assert from "node:assert/strict";
import { newPage, withBrowser } from "./browser.mjs";
import { Site } from "./site.mjs";

const [address, backupFile] = process.argv.slice(2);
const site = new Site(address);

const button = (place, name) => place.getByRole("button", { name, exact: true });
const dialog = (page) => page.getByRole("dialog");
const row = (page, name) => page.getByRole("row").filter({ has: page.getByRole("rowheader", { name }) });
const visit = (page, name) => page.getByRole("navigation").getByRole("link", { name }).click();

async function confirm(page, verb) {
  await button(dialog(page), verb).click();
  await dialog(page).waitFor({ state: "hidden" });
}

async function aPoolIsEditedWithoutOverwritingAColleague(page) {
  const name = "pools/tuned";
  await site.call("PoolService/CreatePool", { poolId: "tuned", pool: { hostWeight: 200, lingerTimeout: "600s" } });
  await visit(page, "Pools");
  await row(page, "tuned").getByText("250 (site)").waitFor();
  await button(page, "Edit pool tuned").click();
  await page.getByLabel("Disconnected timeout").fill("soon");
  await dialog(page).getByText("“soon” is not a timeout").waitFor();
  await page.getByLabel("Disconnected timeout").fill("8h");
  await page.getByLabel("Linger timeout").fill("");
  await dialog(page).getByText("disconnected for 8h will be logged off").waitFor();
  await confirm(page, "Save");
  const { pool } = await site.call("PoolService/GetPool", { name });
  assert.deepEqual([pool.disconnectedTimeout, pool.lingerTimeout, pool.hostWeight], ["28800s", undefined, 200]);

  await row(page, "tuned").getByText("8h").waitFor();
  await button(page, "Edit pool tuned").click();
  await site.call("PoolService/UpdatePool", { pool: { name, maxSessionsPerHost: 9 } });
  await page.getByLabel("Seats per host").fill("5");
  await dialog(page).getByText("was changed since it was read").waitFor();
  await confirm(page, "Cancel");
}

async function onlyAWholeBackupIsSaved(page) {
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await visit(page, "Backups");
  const cuts = [
    [(body) => body.slice(0, body.lastIndexOf("\x1e")), "The backup is incomplete"],
    [(body) => body.slice(0, body.length / 2), "The connection broke"]
  ];
  for (const [cut, reason] of cuts) {
    await page.route("**/SaveBackup",
      async (route) => route.fulfill({ body: cut(await (await route.fetch()).text()) }), { times: 1 });
    await button(page, "Download backup").click();
    await page.getByText(`The download failed, and no file was saved. ${reason}`).waitFor();
  }
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download backup").click()]);
  await download.saveAs(backupFile);
  await page.getByText(`Downloaded ${download.suggestedFilename()}`).waitFor();
  assert.equal(downloads.length, 1);
  console.log(await page.getByRole("status").locator("code").textContent());
}

await withBrowser(async (browser) => {
  const page = await newPage(browser);
  await page.goto(address);
  for (const story of [aPoolIsEditedWithoutOverwritingAColleague, onlyAWholeBackupIsSaved]) {
    await story(page).catch(async (failure) => {
      console.log(await page.locator("body").innerText());
      throw failure;
    });
    assert.deepEqual(page.faults, []);
  }
});
