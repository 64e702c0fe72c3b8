// Measures one desktop in a tab through each gateway in turn, on loopback and on a home line: scripts/bench --tab.
import { X509Certificate, createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { startChromium } from "./devtools.mjs";
import { site, until } from "./portal-steps.mjs";
import { slowLine } from "./slow-line.mjs";

const [ROUNDS, KEYS, WATCHED_SECONDS] = [5, 6, 3];
const HOME_LINE = { megabits: 20, roundTrip: 40 };
const LETTER = { key: "x", code: "KeyX", windowsVirtualKeyCode: 88 };
const BACKSPACE = { key: "Backspace", code: "Backspace", windowsVirtualKeyCode: 8 };

// Runs in each page before its scripts.
function watch() {
  addEventListener("keydown", (event) => globalThis.onKey?.(event), true);
  // Nobody would answer the question before the page is left.
  addEventListener("beforeunload", (event) => event.stopImmediatePropagation());
  const canvas = () => document.querySelector("iron-remote-desktop")?.shadowRoot.querySelector("canvas");
  globalThis.look = (...area) => new Uint32Array(canvas().getContext("2d").getImageData(...area).data.buffer);
  const poll = setInterval(() => {
    // Letters in the terminal have many shades.
    if (canvas() && document.querySelector("#curtain").hidden && new Set(globalThis.look(70, 90, 150, 60)).size > 12) {
      globalThis.shownAt = Date.now();
      clearInterval(poll);
    }
  }, 10);
}

// Runs in the page: the time from the next key to a change in the line of the prompt.
async function timeNextKey() {
  const line = () => globalThis.look(70, 160, 600, 24);
  const before = line();
  const { timeStamp } = await new Promise((resolve) => { globalThis.onKey = resolve; });
  while (line().every((pixel, at) => pixel === before[at])) {
    if (performance.now() - timeStamp > 10_000) {
      throw new Error("the key did not change the picture");
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
  return performance.now() - timeStamp;
}

async function timeKey(page, key) {
  const time = page.evaluate(timeNextKey);
  await pause(100);
  await Promise.all(["keyDown", "keyUp"].map((type) => page.send("Input.dispatchKeyEvent", { type, ...key })));
  return time;
}

// Runs in the page: how often a second the screen shows another picture.
async function frameRate(seconds) {
  let [frames, before] = [0, ""];
  for (const end = performance.now() + 1_000 * seconds; performance.now() < end;) {
    await new Promise(requestAnimationFrame);
    const now = globalThis.look(70, 420, 200, 8).join();
    frames += Number(now !== before);
    before = now;
  }
  return frames / seconds;
}

// A page that is being replaced cannot answer.
const awaitInPage = (page, what, question) => until(what, () => page.evaluate(question).catch(() => false));

async function openWorkspace(page, port) {
  await page.send("Page.navigate", { url: `https://127.0.0.1:${port}/` });
  await awaitInPage(page, "the page is there", () =>
    document.querySelector(".tile a, #sign-in:not([hidden])") !== null);
  await page.evaluate((password) => {
    if (!document.querySelector("#sign-in").hidden) {
      [document.querySelector("#name").value, document.querySelector("#password").value] = ["alice", password];
      document.querySelector("#password-form").requestSubmit();
    }
  }, site.passwords.alice);
  await awaitInPage(page, "there is a tile", () => document.querySelector(".tile a") !== null);
  // The time in which a person finds the tile.
  await pause(1_000);
}

async function measure(page, port) {
  await openWorkspace(page, port);
  const clicked = await page.evaluate(() => {
    document.querySelector(".tile a").click();
    return Date.now();
  });
  const picture = await awaitInPage(page, "the desktop is shown", () => globalThis.shownAt) - clicked;
  // In earlier releases, only the pointer gives the desktop the focus.
  await page.send("Input.dispatchMouseEvent", { type: "mouseMoved", x: 900, y: 200 });
  await pause(1_000);
  const keys = [];
  while (keys.length < KEYS) {
    keys.push(await timeKey(page, keys.length % 2 ? BACKSPACE : LETTER));
  }
  const flag = join(site.homes[0], "alice", "moving");
  writeFileSync(flag, "1");
  await pause(500);
  const frames = await page.evaluate(frameRate, WATCHED_SECONDS);
  writeFileSync(flag, "");
  return { "click to picture, ms": picture, "key to picture, ms": median(keys), "frames a second": frames };
}

const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

function spread(values, digits) {
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)]
    .map((value) => value.toFixed(digits));
  return `${middle} (${least}-${most})`;
}

function report(line, results) {
  for (const figure of Object.keys(results[0][0])) {
    const [own, other] = results.map((rounds) => rounds.map((round) => round[figure]));
    const beside = other && `; beside ${spread(other, 0)}; ratio ${spread(own.map((one, at) => one / other[at]), 2)}`;
    console.log(`${line}, ${figure}: ${spread(own, 0)}${beside ?? ""}`);
  }
}

// A second terminal, in which text scrolls 60 times a second while a file is not empty.
const card = join(site.homes[0], "../etc/xrdp/card.sh");
writeFileSync(card, `xterm -fa Monospace -fs 12 -geometry 100x16+60+380 -e python3 -c '
import base64, os, time
while True:
    time.sleep(1 / 60)
    if os.path.exists("moving") and os.path.getsize("moving"):
        print(base64.b64encode(os.urandom(72)).decode())' &\nsleep 1\n${readFileSync(card, "utf8")}`);

// Chromium caches nothing from a server whose certificate it does not trust.
const key = new X509Certificate(readFileSync(site.certificate)).publicKey.export({ type: "spki", format: "der" });
const trust = `--ignore-certificate-errors-spki-list=${createHash("sha256").update(key).digest("base64")}`;
const page = await startChromium([trust]);
try {
  await page.send("Page.enable");
  await page.send("Emulation.setDeviceMetricsOverride",
    { width: 1280, height: 800, deviceScaleFactor: 1, mobile: false });
  await page.send("Page.addScriptToEvaluateOnNewDocument", { source: `(${watch})()` });
  const direct = site.gateways.map(({ port }) => port);
  const fromHome = await Promise.all(direct.map((port) => slowLine(port, HOME_LINE)));
  for (const [line, ports] of [["loopback", direct], ["20 Mbit/s, 40 ms", fromHome]]) {
    const results = ports.map(() => []);
    // The first round fills the cache, and does not count.
    for (let round = 0; round <= ROUNDS; round++) {
      for (const [gateway, port] of ports.entries()) {
        results[gateway].push(await measure(page, port));
      }
    }
    report(line, results.map((rounds) => rounds.slice(1)));
  }
} finally {
  await page.close();
}
