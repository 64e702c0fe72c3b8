// What the console has only behind a portal: part of console.mjs.
import assert from "node:assert/strict";
import { row } from "./console-steps.mjs";

// A simulated session never becomes idle, so the answer is changed on its way.
export async function anIdleSessionCanBeWatched(page, user) {
  await page.route("**/console/**/ListSessions", async (route) => {
    const response = await route.fetch({ url: route.request().url().replace("/console/", "/") });
    await route.fulfill({ response, body: (await response.text()).replaceAll("STATE_ACTIVE", "STATE_IDLE") });
  });
  await page.reload();
  await row(page, user).getByText(/^idle for/i).waitFor();
  assert.equal(await row(page, user).locator("a[href^='/shadow.html']").count(), 2);
  await page.unroute("**/console/**/ListSessions");
}

/** @type {(page: import("playwright-core").Page, reopen: () => Promise<unknown>) => Promise<void>} */
export async function signOutWithoutGateway(page, reopen) {
  await page.route("**/api/sign-out", (route) => route.abort(), { times: 1 });
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByRole("heading", { name: "You are signed out" }).waitFor();
  assert.equal(await page.locator("table").count(), 0);
  assert.match(await page.evaluate(() => document.cookie), /usher-signed-out=1/);

  await reopen();
  await page.getByRole("button", { name: "Sign out" }).waitFor();
  // As another tab does.
  await page.evaluate(() => new BroadcastChannel("usher-signed-out").postMessage(""));
  await page.getByRole("heading", { name: "You are signed out" }).waitFor();
  await reopen();
}
