// What holds for every page and form of the console, also for those that are added later.
import assert from "node:assert/strict";
import { confirm, dialog, visit } from "./console-steps.mjs";
import { assertNoRawText } from "./raw-text.mjs";

const REFUSAL = /This page cannot be shown|Your role cannot see this|is not responding/;

// Visits each page that the sidebar offers, and checks it.
export async function onEveryPage(page, check) {
  const links = page.locator("nav a");
  await links.first().waitFor({ state: "attached" });
  for (const name of await links.allTextContents()) {
    await visit(page, name);
    await check(name);
    await assertNoRawText(page, name);
    assert.deepEqual(page.faults, [], name);
  }
}

// Also follows a link of each kind that the pages have.
export async function everyPageRenders(page) {
  const kinds = new Map();
  const check = async (name) => assert.doesNotMatch(await page.locator("body").innerText(), REFUSAL, name);
  await onEveryPage(page, async (name) => {
    await check(name);
    for (const link of await page.locator("#page a[href^='#']").evaluateAll((all) => all.map(({ href }) => href))) {
      kinds.set(link.replace(/(?<!view)=(\w+%2F)?[^&]*/g, "=$1"), link);
    }
  });
  for (const link of kinds.values()) {
    await page.goto(link);
    await page.reload();
    await page.locator("#page:not([aria-busy]) h1").waitFor();
    await check(link);
    await assertNoRawText(page, link);
  }
  await visit(page, "Overview");
}

// Without a change there is nothing to save. Returns the titles of the forms.
async function openForms(page) {
  const titles = await page.locator("#page button[aria-label]").evaluateAll((all) => all
    .map(({ ariaLabel }) => ariaLabel).filter((label) => /^Edit|^Power settings|^Set machine/.test(label)));
  // A hundred hosts have the same form.
  const chosen = titles.filter((title) => !/lost-\d\d/.test(title));
  for (const title of chosen) {
    await page.getByLabel(title, { exact: true }).first().dispatchEvent("click");
    const verdict = dialog(page).locator(".verdict").filter({ hasText: /^(?!Checking)./ });
    assert.equal(await verdict.innerText(), "No changes yet.", title);
    assert.ok(await dialog(page).getByRole("button", { name: "Save", exact: true }).isDisabled(), title);
    await assertNoRawText(page, title);
    await confirm(page, "Cancel");
  }
  return chosen;
}

export async function anUntouchedFormChangesNothing(page, site) {
  // Values that a form could round, or take for unset.
  await site.call("PoolService/CreatePool", { poolId: "odd", pool: {
    description: " two  blanks", lingerTimeout: "0s", disconnectedTimeout: "90061s", ticketLifetime: "1.500s",
    stopDelay: "61s", hostWeight: 1, scaleDownPercent: 0
  } });
  await site.call("NotificationService/SetNotificationRule",
    { rule: { name: "notificationRules/odd", measure: "MEASURE_LOST_HOSTS", above: 500, holdTime: "20s" } });
  await site.call("FolderService/CreateFolder", { folderId: "odd", folder: {} });
  const titles = [];
  await onEveryPage(page, async () => titles.push(...await openForms(page)));
  await page.goto(`${site.address}#find=hosts/h-1`);
  await page.getByRole("heading", { name: "h-1", level: 1 }).waitFor();
  titles.push(...await openForms(page));
  for (const kind of ["pool odd", "Power settings", "rule odd", "folder odd", "schedule", "host h-1", "branding"]) {
    assert.ok(titles.some((title) => title.includes(kind)), `${kind} is among ${titles}`);
  }

  await visit(page, "Notifications");
  await page.getByRole("button", { name: "Edit rule odd" }).click();
  await page.getByLabel("Alert when above").fill("400");
  await confirm(page, "Save");
  const { rules } = await site.call("NotificationService/ListNotificationRules");
  assert.equal(rules.find(({ name }) => name.endsWith("/odd")).holdTime, "20s");
}

export async function everyPageFitsWithLargeText(page, site) {
  await site.call("PoolService/CreatePool", { poolId: "mechanical-workstations", pool: {} });
  const browser = await page.context().newCDPSession(page);
  await browser.send("Page.setFontSizes", { fontSizes: { standard: 24 } });
  await onEveryPage(page, async (name) => {
    // The second is the least that still has tables.
    for (const width of [360, 1100]) {
      await page.setViewportSize({ width, height: 800 });
      assert.ok(await page.evaluate(() => document.body.scrollWidth <= innerWidth), `${name} in ${width}`);
    }
    await page.screenshot({ path: `target/pictures/console-large-${name.toLowerCase().replace(" ", "-")}.png` });
  });
  await browser.send("Page.setFontSizes", { fontSizes: { standard: 16 } });
}
