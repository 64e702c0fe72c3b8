// A transfer outlives what interrupts its tab. The pool has an idle timeout of an hour: TabStories.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { inSession, onHost, open, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password] = process.argv.slice(2);
const MEGABYTE = 1 << 20;
const content = randomBytes(24 * MEGABYTE);
const path = `${process.env.LAB_LOG}.bin`;
const sha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const until = (condition) => inSession(user, `timeout 90 sh -c 'until ${condition}; do sleep 0.2; done'`);

// Runs in the page: lets the story hold an upload at an offset, and cut the connection after a number of bytes.
function intercept() {
  const { slice } = Blob.prototype;
  const hooks = globalThis.hooks = { holdAt: Infinity, cutAfter: Infinity, cuts: 0, sent: 0 };
  Blob.prototype.slice = function (start, end) {
    const part = slice.call(this, start, end);
    const held = start >= hooks.holdAt && new Promise((resolve) => hooks.release = resolve);
    return held ? { arrayBuffer: () => held.then(() => part.arrayBuffer()) } : part;
  };
  globalThis.WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      this.addEventListener("message", ({ data, isTrusted }) => isTrusted && this.#count(data));
    }

    send(data) {
      hooks.sent += data.byteLength ?? 0;
      super.send(data);
      this.#count(data);
    }

    #count({ byteLength = 0 }) {
      if ((hooks.cutAfter -= byteLength) < 0) {
        Object.assign(hooks, { cutAfter: Infinity, cuts: hooks.cuts + 1 });
        super.close();
      }
    }
  };
}

// Sets hooks, and lets a held upload go on.
const steer = (page, megabytes) => page.evaluate(({ holdAt = Infinity, cutAfter = Infinity }) => {
  const { release } = globalThis.hooks;
  Object.assign(globalThis.hooks, { holdAt: holdAt * 2 ** 20, cutAfter: cutAfter * 2 ** 20, release: undefined });
  release?.();
}, megabytes);
const awaitHold = (page) => page.waitForFunction(() => globalThis.hooks.release, null, { polling: 100 });

async function beginUpload(page, holdAt) {
  await steer(page, { holdAt });
  await page.locator("#picker").setInputFiles(path);
  await awaitHold(page);
}

async function cancelSecondOfThree(page) {
  await steer(page, { holdAt: 1 });
  await page.locator("#picker").setInputFiles([["one", 1], ["two", 4 * MEGABYTE], ["three", 1]].map(([name, size]) =>
    ({ name, mimeType: "text/plain", buffer: content.subarray(0, size) })));
  await awaitHold(page);
  await until("ls -A Uploads | grep -q incomplete");
  await button(page, "Cancel").click();
  await steer(page, {});
  await page.getByText(/Not uploaded: .two, three/).waitFor();
  await until('test "$(ls -A Uploads)" = one');
  await inSession(user, "rm Uploads/one");
}

async function loseTheSession(page) {
  await beginUpload(page, 2);
  await onHost('pkill -u "$1" -x Xorg', user);
  await page.locator("#curtain").waitFor();
  await steer(page, {});
  await page.getByText("did not arrive, because this tab has left its session").waitFor();
}

async function uploadThroughEverything(page) {
  await beginUpload(page, 6);
  await button(page, "Open an application").click();
  await page.getByRole("link", { name: "Mousepad" }).click();
  await page.waitForFunction(() => document.title.includes("Mousepad") && document.title.includes("terminal"));
  await steer(page, { cutAfter: 4, holdAt: 18 });
  await awaitHold(page);
  await page.getByText(/^\d+%/).waitFor();
  await page.screenshot({ path: "target/pictures/tab-upload.png" });
  assert.equal(await inSession(user, "ls Uploads"), "");

  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 3_600_000;
  });
  await page.getByText("Your desktop is hidden because you were inactive.").waitFor();
  await page.screenshot({ path: "target/pictures/tab-upload-idle.png" });
  await steer(page, {});
  await page.getByText("You were disconnected because you were inactive.").waitFor();
  assert.equal(await inSession(user, "mv Uploads/* whole; ls -A Uploads; sha256sum <whole"), `${sha256(content)}  -`);
  const { cuts, sent } = await page.evaluate(() => ({ ...globalThis.hooks }));
  assert.ok(cuts === 1 && sent < content.length + 8 * MEGABYTE, `${sent} bytes over ${cuts} cuts`);
  await button(page, "Reconnect").click();
}

async function downloadThroughACut(page) {
  await button(page, "Download a file").click();
  await steer(page, { cutAfter: 12 });
  const entry = page.getByRole("button", { name: "whole" });
  const [file] = await Promise.all([page.waitForEvent("download"), entry.click()]);
  assert.equal(sha256(readFileSync(await file.path())), sha256(content));
  assert.equal(await page.evaluate(() => globalThis.hooks.cuts), 2);
}

writeFileSync(path, content);
await withPage(async (page) => {
  await page.addInitScript(intercept);
  await signIn(page, portal, user, password);
  await open(page, "terminal");
  await button(page, "Download a file").waitFor();
  await cancelSecondOfThree(page);
  await uploadThroughEverything(page);
  await downloadThroughACut(page);
  await page.locator("#picker").setInputFiles({ name: ".gitignore", mimeType: "text/plain", buffer: Buffer.of() });
  await page.getByText(/The leading dot was removed.*: .gitignore/).waitFor();
  await loseTheSession(page);
  assert.deepEqual(page.faults, []);
}, { viewport: { width: 1100, height: 700 } });
