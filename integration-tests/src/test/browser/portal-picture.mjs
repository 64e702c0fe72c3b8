// The picture in a tab matches the host's screen, with each decoder: PictureStories.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { awaitSamePixels, checkDecoder } from "./decoder-steps.mjs";
import { withFirefox } from "./firefox.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { awaitTerminal } from "./portal-desktop-steps.mjs";
import { inChromium } from "./portal-lab.mjs";
import { signIn, site, step, visit } from "./portal-steps.mjs";

const shell = async (line) => (await screensOf(site.users.alice))[0].run("sh", "-c", line);

// Wider than the decoder's strip, and not a multiple of its tiles.
async function openDesktop(browser) {
  const page = await visit(browser, site.portal, { viewport: { width: 1100, height: 610 } });
  await signIn(page, "alice", site.passwords.alice);
  await page.getByRole("link", { name: "Office desktop" }).click();
  await awaitTerminal(page);
  return page;
}

async function reloadAndCheck(page, decoder) {
  await page.reload();
  await awaitTerminal(page);
  await checkDecoder(page, shell, decoder);
}

// Runs in the page: spoils the GUID with which the client offers RemoteFX, so that xrdp sends bitmaps.
function hideRemoteFx() {
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (message) {
    if (message instanceof Uint8Array) {
      const at = String.fromCharCode(...message).indexOf("\x12\x2f\x77\x76");
      message.fill(0, at, at + 1);
    }
    send.call(this, message);
  };
}

// Runs in the page: adds a bitmap to the next update, so tall that IronRDP repaints all of its rows.
async function addBitmap() {
  const { Graphics: { prototype } } = await import(document.querySelector("link[href$='/graphics.js']").href);
  const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
  const [red, green, blue] = canvas.getContext("2d").getImageData(0, 0, 1, 1).data;
  const pixels = Array(500).fill([blue | green << 8, red]).flat();
  const data = new Uint8Array(Uint16Array.of(1, 1, 0, 0, 0, 499, 1, 500, 32, 0, 2000, ...pixels).buffer);
  const { filter } = prototype;
  prototype.filter = function (update) {
    prototype.filter = filter;
    return [...this.filter(update), ...this.filter({ code: 1, data })];
  };
}

// xrdp reads its settings for each connection.
async function withColorDepth(depth, action) {
  const file = join(site.homes[0], "../etc/xrdp/xrdp.ini");
  const original = readFileSync(file, "utf8");
  writeFileSync(file, original.replace("max_bpp=32", `max_bpp=${depth}`));
  await action().finally(() => writeFileSync(file, original));
}

await inChromium(async (browser) => {
  const page = await openDesktop(browser);
  await step("Chromium draws with the fast decoder", () => checkDecoder(page, shell, "fast"));
  await step("a host that mixes codecs brings back no earlier picture", async () => {
    await page.evaluate(addBitmap);
    await shell("xterm -geometry 2x1+900+10 >/dev/null 2>&1 &");
    await page.waitForFunction(() => globalThis.decoders.has("IronRDP"));
    await awaitSamePixels(page, shell);
  });
  await step("a browser that cannot compile the decoder uses IronRDP's", async () => {
    await page.route("**/remotefx.wasm", (route) => route.fulfill({ body: "no SIMD" }), { times: 1 });
    await reloadAndCheck(page, "IronRDP");
  });
  await page.addInitScript(hideRemoteFx);
  for (const depth of [32, 24]) {
    await step(`padded bitmaps of ${depth} bits are straight`, () =>
      withColorDepth(depth, () => reloadAndCheck(page, "IronRDP")));
  }
})();

await step("Firefox draws with the fast decoder", () => withFirefox(async (browser) => {
  const page = await openDesktop(browser);
  await checkDecoder(page, shell, "fast");
  assert.deepEqual(page.faults, []);
}));
