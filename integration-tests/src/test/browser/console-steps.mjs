// Steps that the stories of the console share.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { assertNoRawText } from "./raw-text.mjs";

export const dialog = (page) => page.getByRole("dialog");
export const row = (page, name) => page.getByRole("row").filter({ has: page.getByRole("rowheader", { name }) });

// Follows a link of the sidebar, which a narrow window collapses, and waits for the page.
export async function visit(page, name) {
  const link = page.locator("nav").getByRole("link", { name, exact: true, includeHidden: true });
  await link.waitFor({ state: "attached" });
  if (!await link.isVisible()) {
    await page.getByRole("button", { name: "Menu", exact: true }).click();
  }
  await link.click();
  await link.and(page.locator("[aria-current]")).waitFor({ state: "attached" });
  await page.locator("#page:not([aria-busy])").waitFor();
}

// A button of a page or a row, or an item of a menu there, even a closed one. The name is exact, or a pattern.
export function action(place, name) {
  const options = { name, exact: true };
  return place.getByRole("button", options).or(place.getByRole("menuitem", { ...options, includeHidden: true }));
}

// Clicks an action, through its menu if it is in one.
export async function act(place, name) {
  const control = action(place, name);
  if (await control.getAttribute("role") === "menuitem") {
    await control.locator("../..").getByRole("button", { name: "More actions" }).click();
  }
  await control.click();
}

export async function confirm(page, verb) {
  await dialog(page).getByRole("button", { name: verb, exact: true }).click();
  await dialog(page).waitFor({ state: "hidden" });
}

// For a change whose consequences need a confirmation.
export async function accept(page, verb) {
  const box = dialog(page).getByLabel("I accept these consequences");
  await box.waitFor();
  assert.ok(await dialog(page).getByRole("button", { name: verb, exact: true }).isDisabled());
  await box.check();
  await confirm(page, verb);
}

// Takes a picture in each of three widths, leaves the window wide, and runs axe-core.
export async function fitsEverywhere(page, name) {
  for (const [width, colorScheme] of [[360, "light"], [768, "dark"], [1280, "light"]]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    assert.ok(await page.evaluate(() => document.body.scrollWidth <= innerWidth), `${name} in ${width}`);
    await page.screenshot({ path: `target/pictures/console-${name}-${width}.png` });
  }
  await assertAccessible(page, name);
  await assertNoRawText(page, name);
}

// Checks the first rows of each table, since a hundred take seconds.
export async function assertAccessible(page, name) {
  if (!await page.evaluate(() => "axe" in window)) {
    await page.evaluate(await readFile(new URL("node_modules/axe-core/axe.min.js", import.meta.url), "utf8"));
  }
  const violations = await page.evaluate(async () => {
    // An open dialog makes the rest inert.
    const context = document.querySelector("dialog[open]") ?? { exclude: ["tbody tr:nth-child(n + 4)"] };
    const result = await window.axe.run(context, { resultTypes: ["violations"], preload: false });
    return result.violations.map(({ id, nodes: [first] }) => `${id}: ${first.html} ${first.failureSummary}`);
  });
  assert.deepEqual(violations, [], `axe-core on ${name}: ${violations.join("\n")}`);
}
