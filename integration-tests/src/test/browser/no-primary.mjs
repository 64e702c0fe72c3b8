// The console of a broker without a majority.
// Arguments: its address, and "alone" while it knows the pool office, or "restarted".
import assert from "node:assert/strict";
import { newPage } from "./browser.mjs";
import { confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";
import { onEveryPage } from "./every-page.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";

const [address, state] = process.argv.slice(2);

async function theStoredDataIsShownAndNothingCanBeChanged(page) {
  await onEveryPage(page, async (name) => {
    const text = await page.locator("body").innerText();
    assert.match(text, /nothing can be changed/, name);
    assert.doesNotMatch(text, /cannot be shown|not responding|stale read|timed out|The data below is/, name);
  });
  await visit(page, "Pools");
  await row(page, "office").getByRole("button", { name: "Edit pool office" }).click();
  await page.getByLabel("Seats per host").fill("5");
  await dialog(page).getByText("Nothing can be changed now.").waitFor();
  await dialog(page).getByText("The site has no primary").waitFor();
  assert.ok(await dialog(page).getByRole("button", { name: "Save" }).isDisabled());
  await fitsEverywhere(page, "no-primary-dialog");
  await page.getByLabel("Seats per host").fill("");
  await confirm(page, "Cancel");
}

async function missingDataIsNotTakenForNone(page) {
  await onEveryPage(page, async (name) =>
    assert.equal(await page.locator("#page h1").innerText(), "No data until a majority is back", name));
}

await withHeadlessShell(async (browser) => {
  const page = await newPage(browser);
  await page.goto(address);
  await page.getByText("No primary").first().waitFor();
  const story = state === "alone" ? theStoredDataIsShownAndNothingCanBeChanged : missingDataIsNotTakenForNone;
  await story(page).catch(async (failure) => {
    console.log(await page.locator("body").innerText());
    throw failure;
  });
  await visit(page, "Overview");
  await fitsEverywhere(page, `no-primary-${state}`);
});
