// The portal behind nginx, with OpenLDAP and a real OpenID Connect provider: part of PortalPagesIT.
import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:https";
import { json } from "node:stream/consumers";
import { usher } from "./commands.mjs";
import { withProvider } from "./identity-provider.mjs";
import { changePassword } from "./new-password-steps.mjs";
import { signIn, site, step, until, visit } from "./portal-steps.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Browser} Browser */

const RESET = ["rita", "rosa"];

const ACCOUNTS = {
  // Her ID token would fit into a cookie, but not into nginx's buffer for headers.
  vera: {
    email: "vera@corp.example",
    email_verified: true,
    groups: ["/staff", "/contractors/acme", ...Array.from({ length: 13 }, (_, n) => `${n}`.padEnd(100, "g"))]
  },
  namesake: { email: "Vera@corp.example", email_verified: true, groups: [] },
  unverified: { email: "ute@corp.example", email_verified: false, groups: [] },
  // Without groups in the ID token, the gateway asks UserInfo.
  otto: { email: "otto@corp.example", email_verified: true }
};

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const tile = (page, name) => page.getByRole("link", { name });

/**
 * Tries a password from another address than the browser's, and returns the reason of the refusal.
 * @type {(portal: string, user: string, password: string) => Promise<string | undefined>}
 */
async function tryElsewhere(portal, user, password) {
  // The client claims the browser's address, and nginx appends the real one.
  const headers = {
    "origin": new URL(portal).origin, "content-type": "application/json", "x-forwarded-for": "127.0.0.1"
  };
  const options = { method: "POST", headers, localAddress: "127.0.0.3", rejectUnauthorized: false };
  const [response] = await once(request(`${portal}api/sign-in`, options).end(JSON.stringify({ user, password })),
    "response");
  return (await json(response)).code;
}

/**
 * Sends the desktop's WebSocket something that is not RDP, and returns the gateway's reason for ending it.
 * @type {(page: Page) => Promise<string>}
 */
const answerOfSocket = (page) => page.evaluate(() => new Promise((resolve) => {
  const socket = new WebSocket(`wss://${location.host}/api/desktop`);
  socket.onopen = () => socket.send(new Uint8Array([1, 2, 3]));
  socket.onmessage = ({ data }) => data && resolve(data);
  socket.onclose = ({ code }) => resolve(`closed with ${code}`);
}));

/** @type {(browser: Browser, portal: string, kind: string) => Promise<void>} */
async function directory(browser, portal, kind) {
  await step(`${kind}: closed accounts are refused, and only the right password tells of its expiry`, async () => {
    assert.equal(await tryElsewhere(portal, "luke", site.password), "wrong_password");
    assert.equal(await tryElsewhere(portal, "erik", site.password), "wrong_password");
    assert.equal(await tryElsewhere(portal, "olga", "a guess"), "wrong_password");
    assert.equal(await tryElsewhere(portal, "olga", site.password), "password_needs_reset");
  });
  await step(`${kind}: a password that the help desk has reset is changed`, async () => {
    const user = RESET.pop();
    const page = await visit(browser, portal);
    await signIn(page, user, site.password);
    await changePassword(page, "a longer password", "Password fails quality checking policy");
    await page.getByRole("heading", { name: "Your workspace" }).waitFor();
    await page.close();
    assert.equal(await tryElsewhere(portal, user, "a longer password"), undefined);
  });
  await step(`${kind}: rules see her groups and her own address, and the WebSocket passes nginx`, async () => {
    const page = await visit(browser, portal);
    await signIn(page, "carol", site.password);
    await tile(page, "Ledger").waitFor();
    assert.equal(await tile(page, "Intranet").count(), 0);
    assert.equal(await answerOfSocket(page), "protocol");
    assert.ok((await page.context().cookies()).every(({ name, secure }) => secure && name.startsWith("__Host-")));
    assert.deepEqual(page.faults, []);
    await page.context().close();
  });
}

/** @type {(page: Page, subject: string) => Promise<void>} */
async function enterAtProvider(page, subject) {
  await page.locator("#username").fill(subject);
  await page.locator("#sign-in").click();
}

/** @type {(browser: Browser, subject: string, expected: string) => Promise<void>} */
async function signInAs(browser, subject, expected) {
  const page = await visit(browser, `${site.proxyOfTls}oidc/start`);
  await enterAtProvider(page, subject);
  await page.getByText(expected).first().waitFor();
  await page.context().close();
}

/** @type {(browser: Browser) => Promise<void>} */
async function provider(browser) {
  const page = await visit(browser, site.proxyOfTls);
  let authorization = "";
  await step("the first of two tabs signs in at the provider, and a rule denies the parent of her group", async () => {
    const asked = page.waitForRequest(`${site.issuer}/auth?**`);
    await page.locator("#provider").click();
    authorization = (await asked).url();
    await page.locator("#username").waitFor();
    const second = await page.context().newPage();
    await second.goto(`${site.proxyOfTls}oidc/start`);
    await enterAtProvider(page, "vera");
    await tile(page, "Ledger").waitFor();
    assert.equal(await tile(page, "Vault").count(), 0);
    await enterAtProvider(second, "vera");
    await tile(second, "Ledger").waitFor();
    await second.close();
  });
  await step("going back to the provider leaves her signed in without an error, and she signs out there", async () => {
    await page.goto(authorization);
    await tile(page, "Ledger").waitFor();
    assert.equal(await page.locator("#problem").textContent(), "");
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByRole("button", { name: "Leave" }).click();
    await page.locator("#provider").click();
    await page.locator("#username").waitFor();
    await page.context().close();
  });
  await step("a user without the groups claim signs in, but a rule that denies a group refuses him", async () => {
    const otto = await visit(browser, `${site.proxyOfTls}oidc/start`);
    await enterAtProvider(otto, "otto");
    await tile(otto, "Terminal").waitFor();
    assert.equal(await tile(otto, "Vault").count(), 0);
    await otto.context().close();
  });
  await step("a user with an unverified address does not sign in", async () => {
    await signInAs(browser, "unverified", "Sign-in with your organisation failed");
  });
  await step("another account with her address is refused until the help desk links it", async () => {
    await signInAs(browser, "namesake", "belongs to a different account");
    await usher("sign-in", "unlock", "vera@corp.example", "--new-account");
    await signInAs(browser, "namesake", "Vault");
  });
}

/** @param {Browser} browser */
export async function realServers(browser) {
  const plain = `http://127.0.0.1:${site.tlsPort}/`;
  await step("http:// at the port for TLS leads to the portal", async () => {
    await until("the gateway listens", () => fetch(plain, { redirect: "manual" }).catch(() => false));
    const page = await visit(browser, plain);
    assert.equal(page.url(), plain.replace("http:", "https:"));
    await until("it is healthy", async () => (await page.request.get(`${site.proxyOfTls}healthz`)).ok());
    await page.context().close();
  });
  await step("a client behind nginx that guesses her password locks out only itself", async () => {
    for (let guess = 0; guess < 5; guess++) {
      assert.equal(await tryElsewhere(site.proxyOfTls, "carol", `guess ${guess}`), "wrong_password");
    }
    assert.equal(await tryElsewhere(site.proxyOfTls, "carol", site.password), "too_many_attempts");
  });
  await directory(browser, site.proxyOfTls, "TLS, bind-as");
  await directory(browser, site.proxyOfPlain, "loopback, search account");
  await withProvider({ issuer: site.issuer, portal: site.proxyOfTls, secret: site.password, accounts: ACCOUNTS },
    () => provider(browser));
}
