// Files, sound and keys on a real desktop: part of PortalStories.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { withFirefox } from "./firefox.mjs";
import { awaitTerminal, desktopSize, run, type } from "./portal-desktop-steps.mjs";
import { picture, signIn, site, step, until, visit } from "./portal-steps.mjs";
import { composeBetweenKeys } from "./portal-text-steps.mjs";

// What a file manager does to paste and to copy.
const PASTE = `cp "$(xclip -o -sel c -t text/uri-list | tr -d '\\r' | cut -c 8-)" . && echo pasted`;
const COPY = `printf 'file://%s\\n' "$PWD/$1" | xclip -sel c -t text/uri-list >/dev/null`;
// What xrdp's module for PulseAudio does with a tone of 440 Hz. Debian 12 has no package of that module.
const TONE = `
import math, os, socket, struct, time
sink = socket.socket(socket.AF_UNIX)
sink.connect(os.environ["XRDP_SOCKET_PATH"] + "/" + os.environ["XRDP_PULSE_SINK_SOCKET"])
block = b"".join(struct.pack("<2h", *[int(9000 * math.sin(2 * math.pi * n / 100.227))] * 2) for n in range(2205))
for _ in range(30):
    sink.sendall(struct.pack("<II", 0, 8 + len(block)) + block)
    time.sleep(0.05)
print("played")
`;

const inHome = (file) => join(site.homes[0], "alice", file);
const sha256 = (content) => createHash("sha256").update(content).digest("hex");

// Drops a file of blocks of 100,000 bytes on the page.
export function drop(page, name, blocks) {
  return page.evaluate(([fileName, count]) => {
    const block = new Blob([Uint8Array.from({ length: 100_000 }, (unused, at) => at % 251)]);
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(Array(count).fill(block), fileName));
    dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }, [name, blocks]);
}

export async function transferFiles(page) {
  writeFileSync(inHome("paste"), PASTE);
  writeFileSync(inHome("copy"), COPY);
  await step("she drops a file, changes her mind, drops another, and pastes it", async () => {
    await drop(page, "wrong.txt", 1);
    await page.getByText(/To upload .wrong\.txt/).waitFor();
    await drop(page, "report.txt", 12);
    await page.getByText(/To upload .report\.txt/).waitFor();
    await picture(page, "portal-upload");
    await until("the desktop has the file", async () =>
      (await run(page, "alice", "echo $(xclip -o -sel c -t text/uri-list)")).endsWith("/report.txt"));
    assert.equal(await run(page, "alice", "sh paste"), "pasted");
    await page.getByText(/Uploaded .report\.txt/).waitFor();
    assert.equal(sha256(readFileSync(inHome("report.txt"))),
      sha256(Uint8Array.from({ length: 1_200_000 }, (unused, at) => at % 100_000 % 251)));
  });
  await step("she edits it, copies it, and downloads it", async () => {
    await run(page, "alice", "echo edited >> report.txt; sh copy report.txt; echo");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download", exact: true }).click();
    const file = await download;
    assert.equal(file.suggestedFilename(), "report.txt");
    assert.equal(sha256(await buffer(await file.createReadStream())), sha256(readFileSync(inHome("report.txt"))));
  });
  await step("files beyond the limit are refused in both directions", async () => {
    await drop(page, "film.mkv", 5_001);
    await page.getByText(/film\.mkv. is larger than .500 MB/).waitFor();
    await run(page, "alice", "truncate -s 600M disk.img; sh copy disk.img; echo");
    await page.getByText(/disk\.img. is larger than .500 MB/).waitFor();
    await page.locator(".message:visible").getByRole("button", { name: "Close" }).click();
    await run(page, "alice", "rm disk.img; echo");
  });
}

// Runs in the page: notes the pitch of each block of sound that is played, by its zero crossings.
function listen() {
  const { start } = AudioBufferSourceNode.prototype;
  globalThis.pitches = [];
  AudioBufferSourceNode.prototype.start = function (when) {
    const levels = this.buffer.getChannelData(1);
    const rises = levels.filter((level, at) => level >= 0 && levels[at - 1] < 0).length;
    globalThis.pitches.push(rises / this.buffer.duration);
    start.call(this, when);
  };
}

export async function hearATone(page) {
  writeFileSync(inHome("tone"), TONE);
  await page.evaluate(listen);
  assert.equal(await run(page, "alice", "python3 tone"), "played");
  await page.waitForFunction(() => globalThis.pitches.some((pitch) => Math.abs(pitch - 440) < 25));
}

export async function useSpecialKeys(page) {
  await step("the menu sends Ctrl+W, and the real keys do not close the tab without asking", async () => {
    await page.mouse.click(300, 260);
    await type(page, "echo one two");
    await page.getByRole("button", { name: "Keys and settings" }).click();
    await picture(page, "portal-menu");
    await page.getByRole("button", { name: "Ctrl+W" }).click();
    assert.equal(await run(page, "alice", "three"), "one three");

    await page.keyboard.down("Control");
    const question = page.waitForEvent("dialog");
    await page.close({ runBeforeUnload: true });
    await (await question).dismiss();
    await page.keyboard.up("Control");
  });
}

export async function expectNoUploads(page, reason) {
  await drop(page, "report.txt", 1);
  await page.getByText(reason).waitFor();
  await page.locator(".message:visible").getByRole("button", { name: "Close" }).click();
}

// The page has a touch screen of double density, and its host has neither FUSE nor sound.
export async function workOnATablet(page, user) {
  await step("a host without FUSE or sound says so", async () => {
    await expectNoUploads(page, "isn’t set up for uploads");
    await page.getByRole("button", { name: "Keys and settings" }).click();
    await page.getByText("isn’t set up for sound").waitFor();
  });
  await step("the picture is not smoothed, and takes the screen's own pixels on request", async () => {
    const rendering = await page.locator("canvas").evaluate((canvas) => getComputedStyle(canvas).imageRendering);
    assert.equal(rendering, "pixelated");
    await page.getByLabel("Full resolution").check();
    await until("it has twice the size", async () => await desktopSize(page) === "2560x1510");
    await awaitTerminal(page);
  });
  await step("the touch keyboard stays open when the tablet is turned, and types with corrections", async () => {
    // A tablet has no mouse, which would give the focus back to the screen when the menu above it closes.
    await page.mouse.move(0, 0);
    await page.getByRole("button", { name: "Show the keyboard" }).tap();
    await page.setViewportSize({ width: 800, height: 1280 });
    await until("the desktop is upright", async () => await desktopSize(page) === "1600x2470");
    await page.locator("#still").waitFor({ state: "hidden" });
    await awaitTerminal(page);
    assert.equal(await page.evaluate(() => document.activeElement.id), "typed");
    await page.keyboard.insertText("echo 'Tea & caek");
    await page.keyboard.press("Backspace");
    await page.keyboard.press("Backspace");
    await page.keyboard.insertText("ke!' > typed\n");
    await page.touchscreen.tap(150, 150);
    assert.equal(await run(page, user, "cat typed", [150, 150]), "Tea & cake!");
  });
}

export function workInFirefox(portal) {
  writeFileSync(inHome("paste"), PASTE);
  return step("in Firefox she signs in, types, pastes with Ctrl+V, and uploads", () => withFirefox(async (browser) => {
    const page = await visit(browser, portal);
    await page.locator("#name").fill("Grüße aus Firefox");
    await page.keyboard.press("Control+a");
    await page.keyboard.press("Control+c");
    await signIn(page, "alice", site.passwords.alice);
    await page.getByRole("link", { name: "Office desktop" }).click();
    await awaitTerminal(page);
    assert.equal(await run(page, "alice", "id -un"), "alice");

    // The terminal takes the key after Ctrl+V literally, and Ctrl+U clears its line.
    await page.keyboard.press("Control+v");
    await until("the desktop has the text", async () => {
      await page.keyboard.press("x");
      await page.keyboard.press("Control+u");
      return await run(page, "alice", "echo $(xclip -o -sel c)") === "Grüße aus Firefox";
    });
    await composeBetweenKeys(page, "Grüße aus Firefox");
    await drop(page, "fox.txt", 1);
    await until("the desktop has the file", async () =>
      (await run(page, "alice", "echo $(xclip -o -sel c -t text/uri-list)")).endsWith("/fox.txt"));
    assert.equal(await run(page, "alice", "sh paste"), "pasted");
    assert.deepEqual(page.faults, []);
  }));
}

async function chooseInMenu(page, tile, action) {
  await page.getByRole("button", { name: new RegExp(`Options for .${tile}`) }).click();
  await picture(page, "portal-tile-menu");
  await page.getByRole("button", { name: action }).click();
}

// Alice has a desktop in "page".
export async function helpHerself(page, portal) {
  const before = await run(page, "alice", "echo $$");
  await run(page, "alice", "pkill -STOP openbox; echo");
  await page.goto(portal);
  await step("a favourite comes first", async () => {
    await chooseInMenu(page, "Office desktop", "Add to favourites");
    await page.reload();
    await page.locator("#tiles section").first().filter({ hasText: /^FavouritesOffice desktop/ }).waitFor();
  });
  await step("she restarts a desktop that hangs, and logs off from its tile", async () => {
    await chooseInMenu(page, "Office desktop", "Restart");
    await page.waitForURL(/desktop\.html/);
    await awaitTerminal(page);
    assert.notEqual(await run(page, "alice", "echo $$"), before);

    await page.goto(portal);
    await page.getByText("Running").waitFor();
    await chooseInMenu(page, "Office desktop", "Log off");
    await page.getByText("Running").waitFor({ state: "hidden" });
  });
}
