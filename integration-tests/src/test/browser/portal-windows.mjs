// Hosts that require NLA, in a tab: part of ActiveDirectoryIT.
import assert from "node:assert/strict";
import { cp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { withBrowser } from "./browser.mjs";
import { usher, usherText } from "./commands.mjs";
import { changePassword } from "./new-password-steps.mjs";
import { inThreeWidths, picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

const portal = `http://127.0.0.1:${site.port}/`;
const NEEDED = "needs your Windows password";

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
  await step("jürgen learns that his Log On To list keeps him out", async () => {
    await signIn(page, "jürgen", site.oldPassword);
    await page.getByText("The “Log On To” list").waitFor();
    await picture(page, "windows-log-on-to");
  });
  await step("vera changes her expired password, and Kerberos opens a desktop without a question", async () => {
    await signIn(page, "ACME\\vera", site.oldPassword);
    await changePassword(page, site.password, "too short");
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

async function fromProvider(browser, user, story) {
  const page = await visit(browser, `${portal}oidc/start`);
  await page.locator("#username").fill(user);
  await page.locator("#password").fill(site.providerPassword);
  await page.locator("#sign-in").click();
  await page.getByRole("link", { name: "member" }).click();
  await page.getByText(NEEDED).waitFor();
  await story(page);
  assert.deepEqual(page.faults, []);
  await page.context().close();
}

async function withProvider(browser) {
  await step("after the provider she returns to her session under the name of this sign-in", () =>
    fromProvider(browser, "vera@corp.example", async (page) => {
      await enterPassword(page, NEEDED, site.password);
      await page.waitForFunction(showsRed);
    }));
  await step("a claim has her enterprise name; she mistypes her password, and opening again does not lock her", () =>
    fromProvider(browser, "enterprise", async (page) => {
      assert.equal(await page.locator("#name").inputValue(), "vera.mueller@acme.example");
      await picture(page, "windows-password");
      await enterPassword(page, NEEDED, "a typo");
      await page.getByText("Windows didn’t accept your password").waitFor();
      await open(page, "member");
      await enterPassword(page, "Windows didn’t accept your password", site.password);
      await page.waitForFunction(showsRed);
    }));
  await step("a claim has the domain's NetBIOS name, also for the file of a RemoteApp", () =>
    fromProvider(browser, "netbios", async (page) => {
      await enterPassword(page, NEEDED, site.oldPassword);
      await page.waitForFunction(showsRed);
      await openRemoteApp(page);
    }));
  await step("an account that the domain does not know needs NTLM, which the host blocks", () =>
    fromProvider(browser, "local", async (page) => {
      await writeFile(site.ntlmBlock, "");
      await enterPassword(page, NEEDED, site.localPassword);
      await page.getByText("blocks NTLM").waitFor();
      await picture(page, "windows-ntlm-blocked");
      await rm(site.ntlmBlock);
    }));
}

async function openRemoteApp(page) {
  await page.goto(portal);
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: "paint" }).click();
  const file = await readFile(await (await download).path(), "utf16le");
  assert.match(file, /^username:s:ACME\\jürgen$/m);
  assert.match(file, /^remoteapplicationprogram:s:\|\|paint$/m);
  assert.equal(page.url(), portal);
  await open(page, "paint");
  await page.getByRole("button", { name: "Download the .rdp file" }).waitFor();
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
