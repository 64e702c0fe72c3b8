// The sign of connection quality and the log-off in the toolbar of a real desktop: part of PortalStories.
import assert from "node:assert/strict";
import { screensOf } from "./lab-hosts.mjs";
import { run } from "./portal-desktop-steps.mjs";
import { picture, site, step, until } from "./portal-steps.mjs";

export function watchQuality(page) {
  return step("the toolbar says when the connection turns poor", async () => {
    const sign = page.locator("header").getByRole("status");
    await sign.filter({ hasText: "Good connection" }).waitFor();
    const devTools = await page.context().newCDPSession(page);
    await devTools.send("Network.enable");
    await devTools.send("Network.emulateNetworkConditions",
      { offline: false, latency: 500, downloadThroughput: -1, uploadThroughput: -1 });
    await sign.filter({ hasText: "Poor connection" }).waitFor();
    assert.match(await sign.getAttribute("title"), /\d{3}. ms round trip/);
    await picture(page, "portal-poor-connection");
    await devTools.detach();
  });
}

export function logOffInTab(page) {
  return step("she logs off from the toolbar, but only when she confirms it", async () => {
    const button = page.locator("header").getByRole("button", { name: "Log off" });
    await button.click();
    await picture(page, "portal-log-off");
    await page.keyboard.press("Enter");
    assert.equal(await run(page, "alice", "id -un"), "alice");

    await button.click();
    await page.getByRole("dialog").getByRole("button", { name: "Log off" }).click();
    await page.getByRole("heading", { name: "Logged off" }).waitFor();
    await until("her X server has ended", async () => (await screensOf(site.users.alice)).length === 0);
  });
}
