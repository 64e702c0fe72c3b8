// What the next person at a browser finds after its user has left: part of PortalStories.
import assert from "node:assert/strict";
import { usher } from "./commands.mjs";
import { awaitTerminal, type } from "./portal-desktop-steps.mjs";
import { picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LOCKED = "Your desktop is locked.";
const signInsOfAlice = async () => ((await usher("sign-in", "list", "--user=alice")).signIns ?? []).length;

/** @param {Page} page whose connection has ended */
export async function assertErased(page) {
  const hasPicture = await page.locator("canvas").evaluate((/** @type {HTMLCanvasElement} */ canvas) =>
    canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data
      .some((value, at) => value > 0 && at % 4 < 3));
  assert.equal(hasPicture, false, "the picture is erased");
  assert.equal(await page.locator("#still:visible, #copy:visible, #curtain.sheer, .message:visible").count(), 0);
}

/** @param {Page} page with a terminal on its desktop */
export async function lockScreen(page, command = "$USHER_LOCK_COMMAND") {
  await page.mouse.click(300, 260);
  await type(page, `${command}\n`);
  await page.getByText(LOCKED).waitFor();
}

/** @param {Page} page in which somebody has just signed in */
export async function awaitReturn(page) {
  await page.waitForURL(/desktop\.html/);
  await awaitTerminal(page);
}

/** @type {(page: Page) => Promise<void>} */
const signInAsAlice = (page) => signIn(page, "alice", site.passwords.alice);

/**
 * @param {import("playwright-core").Browser} browser
 * @param {Page} page with alice's desktop, to which it returns
 */
export async function lockAndReturn(browser, page) {
  const other = await visit(browser, site.portal);
  await signInAsAlice(other);
  await other.getByRole("heading", { name: "Continue" }).waitFor();
  await step("she locks the screen, which ends the sign-in of her tab", async () => {
    const before = await signInsOfAlice();
    await lockScreen(page);
    await picture(page, "portal-locked");
    await until("the sign-in has ended", async () => await signInsOfAlice() === before - 1);
  });
  await step("a browser that was signed in before the lock cannot continue either", async () => {
    await other.getByRole("link", { name: "Office desktop" }).click();
    await other.getByText(LOCKED).waitFor();
    await other.context().close();
  });
  await step("her password leads back to the desktop", async () => {
    await signInAsAlice(page);
    await awaitReturn(page);
  });
  await step("the help desk signs her out, and the picture goes", async () => {
    await usher("sign-out", "alice", "--yes");
    await page.getByText("You are signed out.").waitFor();
    await assertErased(page);
    await picture(page, "portal-signed-out");
    await page.getByRole("button", { name: "Sign in" }).click();
    await signInAsAlice(page);
    await awaitReturn(page);
  });
}

/** @param {Page} page with alice's desktop, to which it returns */
export async function signOutWithoutGateway(page) {
  const context = page.context();
  const tiles = await context.newPage();
  await step("she signs out in another tab while no gateway answers, and both tabs are empty", async () => {
    await tiles.goto(site.portal);
    await tiles.getByRole("heading", { name: "Continue" }).waitFor();
    await context.route("**/api/*", (route) => route.abort());
    await tiles.getByRole("button", { name: "Sign out" }).click();
    await tiles.locator("#name").waitFor();
    assert.equal(await tiles.locator("#tiles *").count(), 0);
    await picture(tiles, "portal-signed-out-offline");
    await page.getByText("You are signed out.").or(page.locator("#problem[data-code=unreachable]")).waitFor();
    assert.equal(await page.locator("canvas").count(), 0);
    await tiles.close();
  });
  await step("when a gateway answers again, the next person gets the sign-in page, and her sign-in ends", async () => {
    await context.unroute("**/api/*");
    await page.goto(site.portal);
    await page.locator("#name").waitFor();
    await until("the sign-in has ended", async () => await signInsOfAlice() === 0);
    await signInAsAlice(page);
    await page.getByRole("link", { name: "Office desktop" }).click();
    await awaitTerminal(page);
  });
}
