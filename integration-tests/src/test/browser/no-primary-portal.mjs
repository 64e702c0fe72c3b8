// The console behind the portal of a new site, which loses its majority.
// Arguments: the link of "usher console", and the process ids of the brokers to kill.
import assert from "node:assert/strict";
import { newPage } from "./browser.mjs";
import { visit } from "./console-steps.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";
import { assertNoRawText } from "./raw-text.mjs";

const [link, ...brokers] = process.argv.slice(2);

async function saysThatThereIsNoPrimary(page, when) {
  await page.getByRole("alert").getByText("No primary").waitFor();
  assert.match(await page.locator("#alarm").innerText(), /cannot reach a majority.*nothing can be changed/, when);
  await assertNoRawText(page, when);
}

await withHeadlessShell(async (browser) => {
  const page = await newPage(browser);
  try {
    await page.goto(link);
    await page.getByRole("listitem").filter({ hasText: "Add a gateway" }).getByText("done").waitFor();
    await visit(page, "Pools");

    brokers.forEach((pid) => process.kill(Number(pid), "SIGKILL"));
    await saysThatThereIsNoPrimary(page, "while it is open");
    await page.reload();
    await saysThatThereIsNoPrimary(page, "when it is opened");
    assert.deepEqual(page.faults, []);
  } catch (failure) {
    console.log(await page.locator("body").innerText());
    throw failure;
  }
});
