// Menus, the sidebar and the feedback after a click: part of console.mjs.
import assert from "node:assert/strict";
import { assertAccessible, confirm, row, visit } from "./console-steps.mjs";

const focused = (page) => page.evaluate(() => document.activeElement.ariaLabel);
const refresh = (page) => page.evaluate(() => dispatchEvent(new Event("changed")));

export async function aMenuWorksByKeyboardAndOutlastsARefresh(page, site) {
  await visit(page, "Hosts");
  const more = row(page, "h-2").getByRole("button", { name: "More actions" });
  assert.deepEqual(await row(page, "h-2").getByRole("button").allTextContents(), ["Drain", ""]);
  await more.press("ArrowUp");
  assert.equal(await focused(page), "Restart h-2");
  const colours = await page.getByRole("menuitem").evaluateAll((all) => all.map((one) => getComputedStyle(one).color));
  assert.notEqual(colours.at(-1), colours[0], "a destructive action looks different");
  await assertAccessible(page, "a menu");

  // A lost host comes first, and would move the rows.
  const box = await page.getByRole("menu").boundingBox();
  await site.call("HostService/AddHost",
    { hostId: "late", host: { pool: "pools/office", agentlessAddress: "127.0.0.1:9" } });
  await refresh(page);
  await page.getByText("4 hosts").waitFor();
  assert.deepEqual(await page.getByRole("menu").boundingBox(), box);
  await page.keyboard.press("Enter");
  await page.getByRole("dialog", { name: "Restart h-2" }).waitFor();
  await confirm(page, "Cancel");
  assert.equal(await focused(page), "More actions");
  await refresh(page);
  await row(page, "late").waitFor();

  for (const close of [() => page.keyboard.press("Escape"), () => page.locator("#page h1").click()]) {
    await more.click();
    assert.equal(await more.getAttribute("aria-expanded"), "true");
    await close();
    assert.equal(await page.getByRole("menu").count(), 0);
  }
  await site.call("HostService/DeleteHost", { name: "hosts/late" });
}

// Holds back the broker's answers during some steps.
async function whileLoading(page, steps) {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route("**/GetCaller", (route) => released.then(() => route.continue()));
  await steps().finally(release);
  await page.locator("#page:not([aria-busy])").waitFor();
  await page.unrouteAll({ behavior: "wait" });
}

export async function thePreviousPageCannotBeClickedWhileTheNextLoads(page) {
  await visit(page, "Pools");
  await whileLoading(page, async () => {
    await page.getByRole("navigation").getByRole("link", { name: "Hosts", exact: true }).click();
    await page.locator("nav [aria-current]", { hasText: "Hosts" }).waitFor();
    assert.equal(await page.getByRole("main").innerText(), "Loading…");
  });
  await whileLoading(page, async () => {
    await page.getByLabel("Name contains").fill("h-3");
    await page.locator("tbody[inert]", { hasText: "h-1" }).waitFor();
  });
  assert.equal(await page.locator("[inert]").count(), 0);
}

export async function aPhoneCollapsesTheSidebar(page) {
  const wide = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 640 });
  assert.ok(await page.locator("nav").isHidden());
  await visit(page, "Brokers");
  assert.ok(await page.locator("nav").isHidden(), "a link closes it again");
  await page.setViewportSize(wide);
}
