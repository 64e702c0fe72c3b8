// The second factor in the pages of the portal, with oathtool as the authenticator app: part of PortalPagesIT.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { usher, usherText } from "./commands.mjs";
import { changePassword } from "./new-password-steps.mjs";
import { picture, signIn, site, step, visit } from "./portal-steps.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Browser} Browser */

// Passkeys need a name, not an address.
const portal = `http://localhost:${site.port}/`;

/** @type {(secret: string, when?: string) => string} */
const code = (secret, when = "now") =>
  execFileSync("oathtool", ["--totp", "--base32", `--now=${when}`, secret], { encoding: "utf8" }).trim();

/** @type {(page: Page, text: string) => Promise<void>} */
async function enter(page, text) {
  await page.getByLabel("Six-digit code").fill(text);
  await page.keyboard.press("Enter");
}

/** @type {(page: Page, name: string, body?: object) => Promise<string | undefined>} */
const refusal = (page, name, body = {}) => page.evaluate(async ([path, json]) => (await (await fetch(
  path, { method: "POST", headers: { "content-type": "application/json" }, body: json })).json()).code,
[name, JSON.stringify(body)]);

/** @type {(page: Page) => Promise<void>} */
const seesTiles = (page) => page.getByRole("link", { name: "Ledger" }).waitFor();

/** @type {(page: Page) => Promise<void>} */
async function signInAgain(page) {
  await page.getByRole("button", { name: "Sign out" }).click();
  await signIn(page, "carol", site.password);
  await page.getByRole("heading", { name: "Confirm that it’s you" }).waitFor();
}

/**
 * Enrolls the app by its QR code.
 * @param {Page} page
 * @returns {Promise<{secret: string, used: string}>}
 */
async function enrollApp(page) {
  await page.getByRole("button", { name: "Use an authenticator app" }).click();
  await page.locator("#qr").waitFor();
  await picture(page, "portal-factor-app");
  const uri = execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", join(site.pictures, "portal-factor-app.png")]);
  const secret = new URL(uri.toString()).searchParams.get("secret") ?? "";
  assert.equal((await page.locator("#secret").innerText()).replaceAll(" ", ""), secret);
  assert.equal(await page.locator("#open-app").getAttribute("href"), uri.toString().trim());
  await page.reload();
  await page.getByRole("button", { name: "Use an authenticator app" }).click();
  const used = code(secret);
  await enter(page, used);
  await seesTiles(page);
  return { secret, used };
}

/** @type {(page: Page) => Promise<void>} */
async function appAndPasskey(page) {
  let app = { secret: "", used: "" };
  await step("her password alone opens nothing, and she enrolls an app at first use", async () => {
    await signIn(page, "carol", site.password);
    await page.getByRole("heading", { name: "Protect your account" }).waitFor();
    await picture(page, "portal-factor-choice");
    assert.equal(await refusal(page, "/api/launch", { resource: "desktop" }), "unauthenticated");
    assert.equal(await refusal(page, "/console/usher.v1.RoleService/GetCaller"), "unauthenticated");
    app = await enrollApp(page);
    assert.equal(await refusal(page, "/api/rdp-file", { resource: "desktop" }), undefined);
  });
  await step("a code works once, and the next one lets her add a passkey", async () => {
    await signInAgain(page);
    await enter(page, app.used);
    await page.getByRole("alert").getByText("This code is incorrect").waitFor();
    await page.getByLabel("Add another").check();
    // The code is accepted, but the gateway is lost before it can say so.
    await page.route("**/api/factor/verify", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await enter(page, code(app.secret, "30 seconds"));
    await page.getByRole("button", { name: "Create a passkey" }).click();
    await seesTiles(page);
  });
  await step("the passkey signs her in, and its answer does not work again", async () => {
    await signInAgain(page);
    await picture(page, "portal-factor-verify");
    const sent = page.waitForRequest("**/api/factor/verify");
    await page.getByRole("button", { name: "Use your passkey" }).click();
    const answer = (await sent).postDataJSON();
    await seesTiles(page);
    assert.equal(await refusal(page, "/api/factor/verify", answer), "wrong_passkey");
    await signInAgain(page);
    await refusal(page, "/api/factor/challenge", { purpose: "verify-passkey" });
    assert.equal(await refusal(page, "/api/factor/verify", answer), "wrong_passkey");
  });
}

/** @type {(browser: Browser) => Promise<void>} */
async function expiredPassword(browser) {
  const page = await visit(browser, site.proxyOfTls);
  const newPassword = "a longer password";
  let secret = "";
  await step("an expired password alone changes nothing, and with her factor it still opens nothing", async () => {
    const stolen = { user: "ruth", password: site.password, newPassword: "the thief's password" };
    assert.equal(await refusal(page, "/api/sign-in", stolen), "second_factor_required");
    assert.equal(await refusal(page, "/api/sign-in", { newPassword }), "unauthenticated");
    await signIn(page, "ruth", site.password);
    await page.getByRole("button", { name: "Use an authenticator app" }).click();
    await page.locator("#qr").waitFor();
    secret = (await page.locator("#secret").innerText()).replaceAll(" ", "");
    await enter(page, code(secret));
    await page.getByLabel("New password").waitFor();
    assert.equal(await refusal(page, "/api/tiles"), "unauthenticated");
    await page.getByRole("link", { name: "Cancel" }).click();
  });
  await step("she cancels, comes back, and changes it after a single code", async () => {
    await signIn(page, "CORP\\Ruth", site.password);
    await enter(page, code(secret, "30 seconds"));
    await changePassword(page, newPassword, "Password fails quality checking policy");
    await page.getByRole("heading", { name: "Your workspace" }).waitFor();
    const changed = await usher("report", "events", "--user=ruth", "--kind=password-changed");
    assert.equal(changed.detail, "directory");
  });
  assert.deepEqual(page.faults, []);
  await page.context().close();
}

/**
 * @param {Browser} browser
 * @param {Page} earlier signed in before a second factor was required
 */
export async function secondFactor(browser, earlier) {
  await step("requiring a second factor ends the sign-ins without one", async () => {
    await usherText("security", "update", "--second-factor=required", "--second-factor-claims=amr=mfa");
    assert.equal(await refusal(earlier, "/api/tiles"), "unauthenticated");
  });
  const page = await visit(browser, portal);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  await devtools.send("WebAuthn.addVirtualAuthenticator", { options: { protocol: "ctap2", transport: "usb" } });
  await appAndPasskey(page);
  await expiredPassword(browser);
  await step("after a reset she enrolls only with the help desk's link", async () => {
    const { link } = await usher("second-factor", "reset", "carol", "--yes", `--url=${portal}`);
    await page.goto(portal);
    await signIn(page, "carol", site.password);
    await page.getByText("Ask your help desk for a link").waitFor();
    await page.goto(link);
    await signIn(page, "carol", site.password);
    await page.getByRole("button", { name: "Create a passkey" }).click();
    await seesTiles(page);
  });
  await step("the provider's second factor counts where its token says so", async () => {
    for (const [user, heading] of [["bob", "Your workspace"], ["dora", "Confirm that it’s you"]]) {
      const other = await visit(browser, `http://127.0.0.1:${site.port}/`);
      await other.locator("#provider").click();
      await other.locator("#username").fill(user);
      await other.locator("#password").fill(site.password);
      await other.locator("#sign-in").click();
      await other.getByRole("heading", { name: heading }).waitFor();
    }
  });
  assert.deepEqual(page.faults, []);
}
