// Signing out of the console while no gateway answers: part of console.mjs.
import assert from "node:assert/strict";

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
