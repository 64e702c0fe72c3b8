// What a user gets in a tab on a GNOME host: GnomeStories.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { withBrowser } from "./browser.mjs";
import { openDesktop, openTerminal, password, pressUntil, shell, typeUntil, until, user } from "./gnome-steps.mjs";
import { compose } from "./input-method.mjs";
import { awaitScreen, keepEvidence, labPage, usher } from "./installed-site.mjs";
import { PITCH, PITCH_OF, RATE, TONE, fakeMicrophone, hearPlainly, listenFor } from "./tone.mjs";

const TOOLBAR = 40;
const SAMPLES = `--raw --format=s16 --channels=1 --rate=${RATE} -`;
const KEYRING = "org.freedesktop.secrets /org/freedesktop/secrets/collection/login org.freedesktop.Secret.Collection";
const button = (page, name) => page.getByRole("button", { name });

// Runs in the page: whether a point of a monitor has the colour of the desktop's background.
function showsBackground([x, y]) {
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot.querySelector("canvas") ??
    document.querySelector("canvas");
  const pixel = canvas.getContext("2d").getImageData(x, y, 1, 1).data;
  return [0x2f, 0x4f, 0x6f].every((level, at) => Math.abs(pixel[at] - level) < 12);
}

async function beginClean(page) {
  await openDesktop(page);
  await openTerminal(page);
  // GNOME Shell shows a banner if it has to create this file itself.
  const marker = ".local/share/gnome-shell/lock-warning-shown";
  assert.equal(await shell(`find ${marker} ! -newer /proc/$(pgrep -u $USER -x gnome-shell)`), marker);
  assert.equal(await shell(`busctl --user get-property ${KEYRING} Locked`), "b false");
}

async function resize(page) {
  await page.setViewportSize({ width: 1000, height: 640 + TOOLBAR });
  await page.locator("canvas[width='1000'][height='640']").waitFor();
  await page.waitForFunction(showsBackground, [995, 635]);
}

async function copyAndPaste(page) {
  await page.evaluate(() => navigator.clipboard.writeText("touch pasted-ü\n"));
  await until("wl-paste | grep -q pasted");
  await page.keyboard.press("Control+Shift+V");
  await typeUntil(page, "", "pasted-ü");
  await shell("printf 'Grüße 日本' | wl-copy >/dev/null 2>&1");
  await page.waitForFunction(async () => await navigator.clipboard.readText() === "Grüße 日本");
}

// The keyboard layout lacks these characters, so they take the way of the clipboard.
async function composeText(page) {
  await shell("touch note; gnome-text-editor --standalone note >/dev/null 2>&1 &");
  await pressUntil(page, ["a", "Control+s"], "test -s note");
  await compose(page, "日本");
  await pressUntil(page, ["Control+s"], "grep -q 日本 note");
  await shell("pkill -u $USER -x gnome-text-edit");
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  return readFile(await file.path());
}

async function moveFilesAndPrint(page) {
  const content = Buffer.from(Uint32Array.from({ length: 2_000_001 }, (_, at) => at).buffer);
  await button(page, "Download a file").waitFor();
  await page.locator("#picker").setInputFiles({ name: "data.bin", mimeType: "text/plain", buffer: content });
  await page.getByText(/Uploaded .data.bin. to “Uploads”/).waitFor();
  await button(page, "Download a file").click();
  await button(page, "Uploads").click();
  assert.ok(content.equals(await download(page, button(page, "data.bin"))));
  await shell("echo Hello | lp -t letter");
  assert.match((await download(page, button(page, "Download PDF"))).toString("latin1"), /^%PDF/);
}

async function hear(page) {
  await page.evaluate(() => globalThis.secondsHeard = 0);
  await shell(`${TONE} | pw-play ${SAMPLES} >/dev/null 2>&1 &`);
  await page.waitForFunction(() => globalThis.secondsHeard > 1, null, { polling: 100 });
  await shell("pkill -u $USER -x pw-play");
}

async function speak(page) {
  await shell(`pw-record ${SAMPLES} >/dev/null 2>&1 &`);
  await button(page, "Microphone is on").waitFor();
  const heard = Number(await shell(`timeout 4 pw-record ${SAMPLES} | ${PITCH_OF}`));
  assert.ok(Math.abs(heard - PITCH) < PITCH / 4, `the host has recorded ${heard} Hz`);
  await shell("pkill -u $USER -x pw-record");
  await page.locator(".microphone").waitFor({ state: "hidden" });
}

async function useSecondMonitor(page) {
  const [second] = await Promise.all([page.waitForEvent("popup"), button(page, "Second monitor").click()]);
  await second.setViewportSize({ width: 800, height: 600 });
  await second.locator("canvas[width='800']").waitFor();
  await second.waitForFunction(showsBackground, [400, 300]);
  // It has to connect again for that, or GNOME Shell would crash.
  await Promise.all([page.waitForEvent("websocket"), second.close()]);
  await awaitScreen(page);
  await page.mouse.click(500, 400);
  await typeUntil(page, "touch alone", "alone");
}

// The page connects again, and the same terminal gets the keys of a German keyboard.
async function changeLayout(page) {
  await page.locator("#keyboard").selectOption("de", { force: true });
  await until("gsettings get org.gnome.desktop.input-sources sources | grep -qw de");
  await awaitScreen(page);
  await page.mouse.click(500, 400);
  await typeUntil(page, "touch y;", "zö");
}

// Sound shares its way with the transfers that the gateway blocks.
async function blockTransfers(page) {
  await usher("resource", "update", "wayland", "--block-transfer=clipboard-from-host,files-to-host", "--yes");
  await page.reload();
  await awaitScreen(page);
  await page.mouse.click(500, 400);
  await shell("printf Secret | wl-copy >/dev/null 2>&1");
  await hear(page);
  assert.notEqual(await page.evaluate(() => navigator.clipboard.readText()), "Secret");
}

async function lock(page) {
  await shell("gio launch /usr/share/applications/usher-lock.desktop");
  await page.getByText("Your desktop is locked.").waitFor();
  await page.locator("#name").fill(user);
  await page.locator("#password").fill(password);
  await page.keyboard.press("Enter");
  await page.waitForURL("**/desktop.html?*");
  await awaitScreen(page);
  await page.mouse.click(500, 400);
  await typeUntil(page, "touch after", "after");
}

async function logOut(page) {
  await shell("gnome-session-quit --logout --no-prompt --force");
  await page.getByText("You have been logged off").waitFor();
}

async function story(page) {
  await page.addInitScript(listenFor, PITCH);
  await page.addInitScript(hearPlainly);
  for (const step of [
    beginClean, resize, copyAndPaste, composeText, moveFilesAndPrint, hear, speak, useSecondMonitor, changeLayout,
    blockTransfers, lock, logOut
  ]) {
    await step(page);
  }
  assert.deepEqual(page.faults, []);
}

await withBrowser(async (browser) => {
  const permissions = ["microphone", "clipboard-read", "clipboard-write"];
  const page = await labPage(browser, { viewport: { width: 1100, height: 660 + TOOLBAR }, permissions });
  await story(page).catch((error) => keepEvidence(browser, error).finally(() => Promise.reject(error)));
}, ["--no-proxy-server", ...fakeMicrophone()]);
