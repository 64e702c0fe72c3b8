// What the help desk does in the console. Each step starts on any page of it.
import { visit } from "./console-steps.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Opens a user's page by way of the list of users.
 * @param {Page} page
 * @param {string} user
 */
export async function openUser(page, user) {
  await visit(page, "Users");
  const list = page.getByRole("region", { name: "Users", exact: true });
  await list.getByLabel("Name contains").fill(user);
  await list.getByRole("link", { name: user, exact: true }).click();
  await page.getByRole("region", { name: "Second factor" }).waitFor();
}

/**
 * Resets a user's second factors, and returns the enrollment link.
 * @param {Page} page
 * @param {string} user
 * @param {string} [portal] its address, if the console does not know it
 */
export async function resetSecondFactor(page, user, portal) {
  await openUser(page, user);
  await page.getByRole("button", { name: "Reset second factor" }).click();
  const dialog = page.getByRole("dialog");
  if (portal) {
    await dialog.getByLabel("Portal address").fill(portal);
  }
  await dialog.getByRole("button", { name: "Reset", exact: true }).click();
  const link = await dialog.locator("code", { hasText: "#enroll=" }).innerText();
  await dialog.getByRole("button", { name: "Close" }).click();
  await page.getByText("An unused enrollment link is valid until").waitFor();
  return link;
}
