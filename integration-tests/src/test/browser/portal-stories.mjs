// Real desktops in a tab: PortalStories.
import assert from "node:assert/strict";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { usher } from "./commands.mjs";
import { compose, composeAccent } from "./input-method.mjs";
import { restartAgent } from "./lab-hosts.mjs";
import { movingAddress } from "./moving-address.mjs";
import { changePassword } from "./new-password-steps.mjs";
import { copyAnyText } from "./portal-clipboard-steps.mjs";
import { awaitTerminal, desktopSize, run, type } from "./portal-desktop-steps.mjs";
import { loseTheAddress, resizeWithoutBrokers } from "./portal-failover-steps.mjs";
import { getHelp } from "./portal-help-steps.mjs";
import { leaveIdle } from "./portal-idle-steps.mjs";
import {
  assertErased, awaitReturn, lockAndReturn, lockScreen, signOutWithoutGateway
} from "./portal-leaving-steps.mjs";
import { change, inChromium, killPrimary, play } from "./portal-lab.mjs";
import { signIn, site, step, until, visit } from "./portal-steps.mjs";
import { closeNotice, composeBetweenKeys, composeInTerminal } from "./portal-text-steps.mjs";
import { logOffInTab, watchQuality } from "./portal-toolbar-steps.mjs";
import {
  expectNoUploads, hearATone, helpHerself, transferFiles, useSpecialKeys, workInFirefox, workOnATablet
} from "./portal-workplace-steps.mjs";

const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };
const sessionsOf = async (user) => (await usher("session", "list", `--user=${user}`)).sessions;
const { portal } = site;

async function open(page, tile = "Office desktop") {
  await page.getByRole("link", { name: tile }).click();
  await awaitTerminal(page);
}

// The shell of the terminal is the same process on the same host.
async function assertSameDesktop(page, shell) {
  await awaitTerminal(page);
  assert.equal(await run(page, "alice", "echo $(hostname) $$"), shell);
}

// Returns alice's page with a new desktop, and what identifies the shell of its terminal.
async function openDesktop(browser, address = portal, options = {}) {
  const page = await visit(browser, address, { ...CLIPBOARD, ...options });
  await signIn(page, "alice", site.passwords.alice);
  await open(page);
  return { page, shell: await run(page, "alice", "echo $(hostname) $$") };
}

async function firstLogon(browser) {
  const page = await visit(browser, portal);
  await step("alice is new: she signs in with her account on the host, and has to change its password", async () => {
    await signIn(page, "alice", site.initialPassword);
    await changePassword(page, site.passwords.alice, "You must choose a longer password");
  });
  await step("she opens her desktop by keyboard, and types without a second logon", async () => {
    // A pointer over the desktop would give it the focus.
    await page.mouse.move(0, 0);
    await page.getByRole("link", { name: "Office desktop" }).press("Enter");
    await awaitTerminal(page);
    await until("the desktop has the focus", () =>
      page.evaluate(() => document.activeElement.matches("iron-remote-desktop")));
    assert.equal(await run(page, "alice", "id -un"), "alice");
  });
  await useSpecialKeys(page);
  await watchQuality(page);
  await logOffInTab(page);
}

async function clipboardAndFiles(browser) {
  const { page } = await openDesktop(browser);
  await step("the clipboard goes both ways", async () => {
    await page.evaluate(() => navigator.clipboard.writeText("Grüße aus dem Browser"));
    await until("the desktop has the text", async () =>
      await run(page, "alice", "echo $(xclip -o -sel c)") === "Grüße aus dem Browser");
    await type(page, "printf desktop | xclip -sel c\n");
    await until("the browser has the text", async () =>
      await page.evaluate(() => navigator.clipboard.readText()) === "desktop");
  });
  await composeBetweenKeys(page, "desktop");
  await composeInTerminal(page);
  await transferFiles(page);
  await copyAnyText(page);
}

async function resize(browser) {
  const { page, shell } = await openDesktop(browser);
  await step("the desktop takes the size of the window", async () => {
    assert.equal(await desktopSize(page), "1280x760");
    // The smallest window gets a larger desktop, scaled down.
    for (const [width, height, size] of [[360, 760, "640x1280"], [768, 720, "768x680"], [1000, 700, "1000x660"]]) {
      await page.setViewportSize({ width, height });
      await until(`it has the size ${size}`, async () => await desktopSize(page) === size);
      await awaitTerminal(page);
    }
    await assertSameDesktop(page, shell);
  });
  await step("full screen, and the way back to the bar by keyboard", async () => {
    await page.getByRole("button", { name: "Full screen" }).click();
    await until("the bar's room is the desktop's", async () => await desktopSize(page) !== "1000x660");
    await awaitTerminal(page);
    await page.keyboard.press("Control+Alt+Home");
    await page.locator("#back:focus").waitFor();
    await until("it has its size again", async () => await desktopSize(page) === "1000x660");
    await assertSameDesktop(page, shell);
  });
}

// The page is not told of a block, so it keeps trying: only the gateway stops it.
async function blockTransfers(browser) {
  const { page } = await openDesktop(browser);
  const block = async (option) => {
    await change(`resource update desktop ${option} --yes`, "resource update desktop --no-block-transfers --yes");
    await page.goto(portal);
    await open(page);
  };
  const readLocal = () => page.evaluate(() => navigator.clipboard.readText());
  const writeLocal = (text) => page.evaluate((value) => navigator.clipboard.writeText(value), text);
  const readRemote = () => run(page, "alice", "echo $(timeout 2 xclip -o -sel c)");
  await step("a resource that blocks copying out of the desktop still takes text in", async () => {
    await block("--block-transfer=clipboard-from-host");
    await writeLocal("allowed in");
    await until("the desktop has the text", async () => await readRemote() === "allowed in");
    await type(page, "printf secret | xclip -sel c\n");
    await until("the desktop has its own text", async () => await readRemote() === "secret");
    assert.equal(await readLocal(), "allowed in");
  });
  await step("a resource that blocks pasting into the desktop still gives text out", async () => {
    await block("--block-transfer=clipboard-to-host");
    await type(page, "printf public | xclip -sel c\n");
    await until("the browser has the text", async () => await readLocal() === "public");
    await writeLocal("private");
    const seen = await run(page, "alice", "echo $(for i in 1 2 3 4; do sleep .5; xclip -o -sel c; done)");
    assert.equal(seen, "public".repeat(4));
    await compose(page, "日本");
    await closeNotice(page, "can’t be typed here");
    await expectNoUploads(page, "doesn’t allow uploads");
    assert.equal(await page.locator("#upload:visible, #paste:visible").count(), 0);
  });
  await step("she hears a tone, although transfers are blocked", () => hearATone(page));
}

async function screenSharing(browser) {
  const { page } = await openDesktop(browser, portal, { viewport: { width: 1000, height: 700 } });
  await getHelp(browser, portal, page);
}

async function failover(browser) {
  const address = await movingAddress([Number(new URL(portal).port), site.doomed.port]);
  try {
    await comeBack(address, await openDesktop(browser, `https://127.0.0.1:${address.port}/`));
  } finally {
    address.close();
  }
}

async function comeBack(address, { page, shell }) {
  await loseTheAddress(page, address);
  await step("the old connection ends at last, and leaves the new one alone", async () => {
    address.closeOld();
    await assertSameDesktop(page, shell);
  });
  await resizeWithoutBrokers(page);
  await step("the host's agent restarts, and she is back without a click", async () => {
    await Promise.all([restartAgent(site.hosts[0]), page.getByText("Connection lost").waitFor()]);
    await assertSameDesktop(page, shell);
  });
  await step("gateway and primary are killed; the other gateway has her sign-in and her desktop", async () => {
    await killPrimary();
    const reconnecting = page.waitForEvent("websocket");
    process.kill(site.doomed.pid, "SIGKILL");
    await reconnecting;
    await assertSameDesktop(page, shell);
    assert.equal((await sessionsOf("alice")).length, 1);
  });
  await step("she logs off", async () => {
    await type(page, "openbox --exit\n");
    await page.getByText("You have been logged off from the desktop.").waitFor();
  });
}

async function disconnects(browser) {
  await change("pool update desktops --idle-timeout=1h", "pool update desktops --idle-timeout=never");
  const { page: first, shell } = await openDesktop(browser);
  const page = await first.context().newPage();
  page.setDefaultTimeout(90_000);
  await step("another tab continues, and the first one says so", async () => {
    await page.goto(portal);
    await page.getByRole("heading", { name: "Continue" }).waitFor();
    await open(page);
    await assertSameDesktop(page, shell);
    await first.getByText("in another tab or on another device").waitFor();
    await assertErased(first);
    assert.deepEqual(first.faults, []);
    await first.close();
  });
  await step("an administrator disconnects her; the page waits for her word", async () => {
    await until("the host has reported the new tab", async () =>
      (await sessionsOf("alice"))[0].state === "STATE_ACTIVE");
    await usher("session", "disconnect", (await sessionsOf("alice"))[0].name.replace("sessions/", ""));
    await page.getByText("You were disconnected").waitFor();
    await until("the host has reported it", async () => (await sessionsOf("alice"))[0].state === "STATE_DISCONNECTED");
    await page.getByRole("button", { name: "Reconnect" }).click();
    await assertSameDesktop(page, shell);
  });
  await lockAndReturn(browser, page);
  await signOutWithoutGateway(page);
  await leaveIdle(page);
  await assertSameDesktop(page, shell);
  await step("she logs off on a host that is slow to report it, and gets no new desktop", async () => {
    const late = (route) => route.fulfill({ json: { state: "disconnected", started: true } });
    await page.route("**/api/launch-state", late);
    await type(page, "openbox --exit\n");
    await page.getByText("You were disconnected").waitFor();
    await page.unroute("**/api/launch-state", late);
    await page.getByText("You have been logged off from the desktop.").waitFor();
    await assertErased(page);
    assert.deepEqual(await sessionsOf("alice"), []);
  });
}

async function tileMenu(browser) {
  const { page } = await openDesktop(browser);
  await helpHerself(page, portal);
}

// Returns what the portal has asked the provider to prompt for.
async function signInAtProvider(page) {
  await page.getByRole("link", { name: "Sign in with your organisation" }).click();
  await page.locator("#username").fill("bob");
  const prompt = new URL(page.url()).searchParams.get("prompt");
  await page.locator("#password").fill(site.providerPassword);
  await page.locator("#sign-in").click();
  return prompt;
}

async function identityProvider(browser) {
  await step("bob signs in at the provider, is logged on with a one-time password, and has German keys", async () => {
    const page = await visit(browser, portal);
    await page.evaluate(() => localStorage.setItem("keyboard", "de"));
    await signInAtProvider(page);
    await open(page);
    await page.mouse.click(300, 260);
    await type(page, "touch yes");
    await composeAccent(page);
    await type(page, "\n");
    // The terminal's encoding follows this machine's locale.
    const files = () => ["utf8", "latin1"].flatMap((encoding) => readdirSync(join(site.homes[0], "bob"), encoding));
    await until("he has typed a z and an accent", () => files().includes("zesé"));
    // These letters are on the same keys in German.
    writeFileSync(join(site.homes[0], "bob", "lock"), "$USHER_LOCK_COMMAND\n");
    await lockScreen(page, "sh lock");
    // A sign-in that the provider's own session may have granted does not unlock.
    await page.context().clearCookies();
    assert.equal(await signInAtProvider(page), null);
    await page.getByText("Your desktop is locked.").waitFor();
    assert.equal(await signInAtProvider(page), "login");
    await awaitReturn(page);
    const tiles = await page.context().newPage();
    await tiles.goto(portal);
    // The other tab learns of the sign-out before the provider does.
    const atProvider = tiles.waitForResponse((response) => !response.url().startsWith(portal));
    await tiles.getByRole("button", { name: "Sign out" }).click();
    await page.getByText("You are signed out.").waitFor();
    await atProvider;
  });
}

// The host has no session helper, so the application is the alternate shell of a session of its own.
async function tablet(browser) {
  const page = await visit(browser, site.proxy, { hasTouch: true, deviceScaleFactor: 2 });
  await step("carol signs in through nginx with the directory, and opens an application of her group", async () => {
    await signIn(page, "carol", site.passwords.carol);
    await open(page, "Shell");
    assert.equal(await run(page, "carol", "echo $(id -un) $(hostname) $(pgrep -cu carol openbox)"), "carol h3 0");
  });
  await workOnATablet(page, "carol");
}

await play({
  firstLogon: inChromium(firstLogon),
  clipboardAndFiles: inChromium(clipboardAndFiles),
  resize: inChromium(resize),
  blockTransfers: inChromium(blockTransfers),
  screenSharing: inChromium(screenSharing),
  failover: inChromium(failover),
  disconnects: inChromium(disconnects),
  tileMenu: inChromium(tileMenu),
  identityProvider: inChromium(identityProvider),
  tablet: inChromium(tablet),
  firefox: () => workInFirefox(portal)
});
