// A moving picture, a new size, the microphone and a second monitor, on one connection: PipelineStories.
import assert from "node:assert/strict";
import { withBrowser } from "./browser.mjs";
import { hostScreen } from "./decoder-steps.mjs";
import { awaitScreen, inSession, keepEvidence, labPage, open, signIn, usher } from "./installed-site.mjs";
import { awaitMatch, awaitWindow } from "./tab-picture.mjs";
import { PITCH, PITCH_OF, RATE, fakeMicrophone, hearPlainly } from "./tone.mjs";

const [portal, user, password, codec] = process.argv.slice(2);
const TOOLBAR = 40;
const HIGH_BROADBAND = 4;
const shell = (line) => inSession(user, line);
const inHost = (condition) => shell(`timeout 60 sh -c 'until ${condition}; do sleep 0.2; done'`);

// A window that changes its colour 30 times a second.
const FILM = String.raw`xterm -T Film -geometry 60x20+100+100 -e python3 -c '
import itertools, time
for n in itertools.count():
    print(f"\033]11;#{n * 7 % 256:02x}{n * 3 % 256:02x}80\007", end="", flush=True); time.sleep(1 / 30)
' >/dev/null 2>&1 &`;
// Each frame of it is large.
const NOISE = "xterm -T Noise -geometry 150x40+0+40 -e sh -c 'while head -c 3000 /dev/urandom | base64 -w 0; " +
  "do sleep 0.1; done' >/dev/null 2>&1 &";
const RECORD = `timeout 4 parec --raw --channels=1 --rate=${RATE} | ${PITCH_OF}`;

// Runs in the page before its scripts.
function observe() {
  Object.assign(globalThis, { connections: new Set(), pictures: 0 });
  globalThis.WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      this.addEventListener("message", ({ data }) => {
        const bytes = new Uint8Array(data);
        globalThis.connections.add(this);
        // Marks a short message of the graphics pipeline as compressed.
        if (globalThis.compresses && bytes[24] === 0xe0 && bytes[25] === 4) {
          bytes[25] = 0x24;
        }
      });
    }
  };
  const nonsense = { type: "delta", timestamp: 0, data: Uint8Array.of(0, 0, 1, 0x41, 0xff) };
  const { decode } = VideoDecoder.prototype;
  VideoDecoder.prototype.decode = function (chunk) {
    globalThis.pictures++;
    decode.call(this, globalThis.isBroken ? new EncodedVideoChunk(nonsense) : chunk);
  };
}

// Runs in the page: resolves when a point of the desktop has shown that many colours.
async function awaitColours(count) {
  const context = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas").getContext("2d");
  for (const seen = new Set(); seen.size < count; await new Promise(requestAnimationFrame)) {
    seen.add(context.getImageData(300, 300, 1, 1).data.join());
  }
  return true;
}

async function watchFilm(page, isVideo) {
  await page.evaluate(() => globalThis.pictures = 0);
  await shell(FILM);
  await awaitWindow(user, "Film");
  await page.waitForFunction(awaitColours, 50);
  await shell("wmctrl -c Film");
  assert.equal(await page.evaluate(() => globalThis.pictures >= 50), isVideo);
}

async function awaitSize(page, width, height) {
  await page.locator(`canvas[width='${width}'][height='${height}']`).waitFor();
  assert.equal((await awaitMatch(page, user)).size, `${width}x${height}`);
}

async function record(page) {
  const sign = page.getByRole("button", { name: "Microphone is on" });
  assert.equal(await sign.isVisible(), false);
  await shell("parec --raw >/dev/null 2>&1 &");
  await sign.waitFor();
  await page.screenshot({ path: "target/pictures/tab-microphone.png" });
  const heard = Number(await shell(RECORD));
  assert.ok(Math.abs(heard - PITCH) < PITCH / 4, `the host has recorded ${heard} Hz`);
  await sign.click();
  await page.getByRole("button", { name: "Microphone is muted" }).waitFor();
  await shell(RECORD);
  assert.equal(await shell(RECORD), "0");
  await shell(`pkill -u ${user} -x parec`);
  await page.locator(".microphone").waitFor({ state: "hidden" });
  assert.deepEqual(await page.evaluate(() => globalThis.tracks.map(({ readyState }) => readyState)), ["ended"]);
}

async function openSecondMonitor(page) {
  const [second] = await Promise.all(
    [page.waitForEvent("popup"), page.getByRole("button", { name: "Second monitor" }).click()]);
  await second.setViewportSize({ width: 800, height: 600 });
  await inHost("xrandr --listmonitors | grep -q 800/.*x600/.*+1000+0");
  return second;
}

// Runs in the window of the second monitor.
function showsTraveller() {
  const [red, green, blue] = document.querySelector("canvas").getContext("2d").getImageData(330, 320, 1, 1).data;
  return Math.abs(red - 0xc0) + Math.abs(green - 0x40) + blue < 24;
}

async function moveWindow(page, second) {
  await shell("xterm -T Traveller -bg '#c04000' -geometry 40x10+400+200 -e sh >/dev/null 2>&1 &");
  const id = await awaitWindow(user, "Traveller");
  await page.mouse.move(470, 212 + TOOLBAR);
  await page.mouse.down();
  await page.mouse.move(1270, 212 + TOOLBAR, { steps: 20 });
  await page.mouse.up();
  await inHost(`eval $(xdotool getwindowgeometry --shell ${id}) && test $X -gt 1100`);
  await second.waitForFunction(showsTraveller);
  await second.mouse.click(330, 320);
  await second.keyboard.type("touch typed-there\n");
  await inHost("test -e typed-there");
  await second.screenshot({ path: "target/pictures/tab-second-monitor.png" });
}

async function useSecondMonitor(page) {
  const second = await openSecondMonitor(page);
  await moveWindow(page, second);
  assert.equal(await page.evaluate(() => globalThis.connections.size), 1);

  await second.evaluate(() => document.querySelector("canvas").getContext("2d").clearRect(0, 0, 800, 600));
  await page.evaluate(() => WebSocket.prototype.close.call([...globalThis.connections].at(-1)));
  await page.waitForFunction(() => globalThis.connections.size > 1);
  await awaitScreen(page);
  await second.waitForFunction(showsTraveller);

  await second.close();
  await inHost('xrandr --listmonitors | grep -q "Monitors: 1"');
  await awaitSize(page, 1000, 600);
}

// Resolves with the kind of line that the page's next connection claims in its core data (MS-RDPBCGR 2.2.1.3.2).
async function nextClaim(page) {
  const socket = await page.waitForEvent("websocket");
  const { payload } = await socket.waitForEvent("framesent", (frame) => frame.payload.includes("Duca"));
  return payload[payload.indexOf("Duca") + 216];
}

async function slowDown(page, line) {
  await line({ downloadThroughput: 500_000 });
  const claim = nextClaim(page);
  await shell(NOISE);
  assert.equal(await claim, HIGH_BROADBAND);
  await shell("wmctrl -c Noise");
  await line({});
  await watchFilm(page, true);
}

// Returns a function that sets the speed of the page's line, in bytes a second.
async function throttle(page) {
  const tools = await page.context().newCDPSession(page);
  await tools.send("Network.enable");
  return (limits) => tools.send("Network.emulateNetworkConditions",
    { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput: -1, ...limits });
}

// A decoder of H.264 fails, and then the host uses a compression that the pipeline lacks.
async function fallBack(page) {
  const reconnectsWithout = (what) => page.waitForEvent("console", (line) => line.text().includes(`without ${what}`));
  if (codec === "H.264") {
    await page.evaluate(() => globalThis.isBroken = true);
    await Promise.all([reconnectsWithout("H.264"), watchFilm(page, false)]);
  }
  await page.evaluate(() => globalThis.compresses = true);
  await Promise.all([reconnectsWithout("the graphics pipeline"), watchFilm(page, false)]);
  await page.getByRole("button", { name: "Second monitor" }).waitFor({ state: "hidden" });
}

// The page ignores what the gateway says about the resource.
async function modifyPage(page) {
  await page.addInitScript(() => {
    const { parse } = JSON;
    JSON.parse = (text) => text.includes("hasPipeline")
      ? { ...parse(text), microphone: true, multipleMonitors: true } : parse(text);
  });
  await usher("resource", "update", "desktop", "--microphone=false", "--multiple-monitors=false",
    "--block-transfer=files-to-host", "--yes");
  await page.reload();
  await awaitMatch(page, user);
  assert.equal(await page.getByRole("button", { name: "Upload" }).isVisible(), false);
  await page.getByRole("button", { name: "Second monitor" }).click();
  assert.equal(await shell(RECORD), "0");
  assert.equal((await hostScreen(shell)).width, 1000);
}

async function story(page) {
  await page.addInitScript(observe);
  await page.addInitScript(hearPlainly);
  const line = await throttle(page);
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  await awaitSize(page, 1100, 660);
  await watchFilm(page, codec === "H.264");
  await page.setViewportSize({ width: 1000, height: 601 + TOOLBAR });
  await awaitSize(page, 1000, 600);
  await record(page);
  await useSecondMonitor(page);
  if (codec === "H.264") {
    await slowDown(page, line);
  }
  await fallBack(page);
  await modifyPage(page);
  assert.deepEqual(page.faults, []);
}

await withBrowser(async (browser) => {
  const viewport = { width: 1100, height: 660 + TOOLBAR };
  await story(await labPage(browser, { viewport, permissions: ["microphone"] }))
    .catch((error) => keepEvidence(browser, error).finally(() => Promise.reject(error)));
}, ["--no-proxy-server", ...fakeMicrophone()]);
