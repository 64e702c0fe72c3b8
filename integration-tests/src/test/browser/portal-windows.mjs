// Hosts that require NLA, in a tab: part of ActiveDirectoryIT.
import assert from "node:assert/strict";
import { cp, rename } from "node:fs/promises";
import { withBrowser } from "./browser.mjs";
import { usher, usherText } from "./commands.mjs";
import { inThreeWidths, picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

const portal = `http://127.0.0.1:${site.port}/`;

// Runs in the page. The servers compress with loss.
function showsRed() {
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot?.querySelector("canvas");
  const [red, green] = canvas && document.querySelector("#curtain").hidden
    ? canvas.getContext("2d").getImageData(100, 100, 1, 1).data
    : [];
  return red > 170 && green < 60;
}

const open = (page, resource) => page.goto(`${portal}desktop.html?resource=${resource}`);

async function enterPassword(page, advice, password) {
  await page.getByText(advice).waitFor();
  await page.getByLabel("Windows password").fill(password);
  await page.keyboard.press("Enter");
  await page.waitForURL("**/desktop.html?*", { waitUntil: "commit" });
}

async function withNewCertificate(page) {
  const trust = async () => (await usher("host", "get", "member")).host.trust;
  const isFree = async () => (await usher("session", "list")).sessions.length === 0;
  await step("a machine with another certificate and without the host's Kerberos key gets no logon", async () => {
    await until("Kerberos is on record", async () => (await trust()).proof === "PROOF_KERBEROS");
    await page.goto(portal);
    await usherText("session", "log-off", "--host=member", "--yes");
    await until("her session has ended", isFree);
    await rename(site.keytab, `${site.keytab}.away`);
    await cp(site.renewed, site.certificate, { recursive: true });
    await open(page, "member");
    await page.getByText("identity of the remote computer could not be verified").waitFor();
    await until("no session ties her to it", isFree);
  });
  await step("the host itself proves that certificate with Kerberos", async () => {
    const { presented } = await trust();
    await rename(`${site.keytab}.away`, site.keytab);
    await open(page, "member");
    await page.waitForFunction(showsRed);
    await until("it is trusted", async () => (await trust()).trusted.certificateSha256 === presented.certificateSha256);
  });
  await step("she leaves at once, and keeps that session", async () => {
    await page.goto(portal);
    const state = async () => (await usher("session", "list")).sessions[0]?.state;
    await until("her session is disconnected", async () => (await state()) === "STATE_DISCONNECTED");
  });
}

async function withPassword(browser) {
  const page = await visit(browser, portal);
  await step("vera signs in with the directory, and Kerberos opens a desktop without a question", async () => {
    await signIn(page, "CORP\\vera", site.password);
    await page.getByRole("link", { name: "member" }).click();
    await page.waitForFunction(showsRed);
  });
  await withNewCertificate(page);
  await step("FreeRDP knows her by another password, which the portal asks for", async () => {
    await open(page, "freerdp");
    await page.getByText("Windows didn’t accept your password").waitFor();
    await inThreeWidths(page, "windows-password-refused");
    await enterPassword(page, "Windows didn’t accept your password", site.localPassword);
    await page.waitForFunction(showsRed);
    await picture(page, "windows-desktop");
  });
  await step("a host with TLS 1.0 is named as the cause", async () => {
    await open(page, "old");
    await page.getByText("outdated encryption (TLS 1.0").waitFor();
    await page.getByRole("button", { name: "Download the .rdp file" }).waitFor();
    await picture(page, "windows-old-tls");
  });
  assert.deepEqual(page.faults, []);
  await page.context().close();
}

async function withProvider(browser) {
  const page = await visit(browser, `${portal}oidc/start`);
  await step("after the provider she mistypes her Windows password, and opening again does not lock her", async () => {
    await page.locator("#username").fill("vera@corp.example");
    await page.locator("#password").fill(site.providerPassword);
    await page.locator("#sign-in").click();
    await page.getByRole("link", { name: "member" }).click();
    await page.getByText("needs your Windows password").waitFor();
    await picture(page, "windows-password");
    await enterPassword(page, "needs your Windows password", "a typo");
    await page.getByText("Windows didn’t accept your password").waitFor();
    await open(page, "member");
    await enterPassword(page, "Windows didn’t accept your password", site.password);
    await page.waitForFunction(showsRed);
  });
  assert.deepEqual(page.faults, []);
}

await withBrowser(async (browser) => {
  try {
    await withPassword(browser);
    await withProvider(browser);
  } catch (error) {
    const pages = browser.contexts().flatMap((context) => context.pages());
    console.log(await Promise.all(pages.map((each) => each.locator("body").innerText())));
    throw error;
  }
});
