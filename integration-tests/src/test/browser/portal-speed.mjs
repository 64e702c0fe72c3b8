// Measures one desktop in a tab through each gateway in turn, on loopback and on slower lines: scripts/bench --tab.
import assert from "node:assert/strict";
import { X509Certificate, createHash } from "node:crypto";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { startChromium } from "./devtools.mjs";
import { startMonitor } from "./monitor.mjs";
import { site, until } from "./portal-steps.mjs";
import { slowLine } from "./slow-line.mjs";
import { timeTransfers } from "./transfer-speed.mjs";

const [ROUNDS, KEYS, WATCHED_SECONDS] = [3, 8, 3];
// Release e6b79fcb needs multiples of 64 on xrdp 0.10.8.
const CASES = [
  { name: "loopback", size: [1280, 704], withText: true, megabytes: 40 },
  { name: "20 Mbit/s, 40 ms", size: [1280, 704], line: { megabits: 20, roundTrip: 40 }, withText: true, megabytes: 15 },
  { name: "5 Mbit/s, 40 ms", size: [1280, 704], line: { megabits: 5, roundTrip: 40 }, withText: true },
  { name: "loopback, full HD", size: [1920, 1088] }];
const TOOLBAR = 40;
// Rows of the desktop, as left, top and width.
const [PROMPT, MOVING] = [[70, 176, 560], [70, 427, 400]];
const LETTER = { key: "x", code: "KeyX", windowsVirtualKeyCode: 88 };
const BACKSPACE = { key: "Backspace", code: "Backspace", windowsVirtualKeyCode: 8 };

// Runs in each page before its scripts.
function watch() {
  globalThis.received = 0;
  globalThis.WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      this.addEventListener("message", ({ data, isTrusted }) =>
        globalThis.received += isTrusted && data.byteLength || 0);
    }
  };
  addEventListener("pointermove", (event) =>
    globalThis.corner = [event.screenX - event.clientX, event.screenY - event.clientY]);
  // Nobody would answer the question before the page is left.
  addEventListener("beforeunload", (event) => event.stopImmediatePropagation());
  const canvas = () => document.querySelector("iron-remote-desktop")?.shadowRoot.querySelector("canvas");
  const look = (...area) => new Uint32Array(canvas().getContext("2d").getImageData(...area).data.buffer);
  const poll = setInterval(() => {
    // Letters in the terminal have many shades.
    if (canvas() && document.querySelector("#curtain").hidden && new Set(look(70, 90, 150, 60)).size > 12) {
      globalThis.shownAt = Date.now();
      clearInterval(poll);
    }
  }, 10);
}

// The median time from a key to its echo. Irregular pauses keep the keys out of step with the frames.
async function timeKeys(page, look) {
  const times = [];
  while (times.length < KEYS) {
    await pause(60 + times.length * 37 % 100);
    const [before, start] = [look(PROMPT), performance.now()];
    const key = times.length % 2 ? BACKSPACE : LETTER;
    const sent = Promise.all(["keyDown", "keyUp"].map((type) => page.send("Input.dispatchKeyEvent", { type, ...key })));
    while (look(PROMPT).equals(before)) {
      // Release 6f825482 can take longer than this at full HD.
      if (performance.now() - start > 10_000) {
        return Infinity;
      }
      await pause(2);
    }
    times.push(performance.now() - start);
    await sent;
  }
  return median(times);
}

const setMotion = (kind) => writeFileSync(join(site.homes[0], "alice", "motion"), kind);

// Fields 14 and 15 of the file, which count hundredths of a second.
const cpuSecondsOf = (pid) => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11, 13)
  .reduce((sum, ticks) => sum + ticks / 100, 0);

async function watchMotion(page, gatewayPid, look, kind) {
  setMotion(kind);
  await pause(1_500);
  const totals = async () =>
    [await page.evaluate(() => globalThis.received), await page.cpuSeconds(), Date.now(), cpuSecondsOf(gatewayPid)];
  const start = await totals();
  let frames = 0;
  for (let before = look(MOVING); Date.now() < start[2] + 1_000 * WATCHED_SECONDS; await pause(5)) {
    const now = look(MOVING);
    frames += Number(!now.equals(before));
    before = now;
  }
  const [bytes, cpuSeconds, milliseconds, gatewaySeconds] = (await totals()).map((total, at) => total - start[at]);
  return {
    [`moving ${kind}, frames a second`]: frames / WATCHED_SECONDS,
    [`moving ${kind}, Mbit/s`]: 8 * bytes / milliseconds / 1_000,
    [`moving ${kind}, kB a frame`]: bytes / frames / 1_000,
    [`moving ${kind}, browser in ms a frame`]: 1_000 * cpuSeconds / frames,
    [`moving ${kind}, browser in % of a core`]: 100_000 * cpuSeconds / milliseconds,
    [`moving ${kind}, gateway in % of a core`]: 100_000 * gatewaySeconds / milliseconds
  };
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

// Returns the time from the click to the picture.
async function openDesktop(page, port) {
  await openWorkspace(page, port);
  const clicked = await page.evaluate(() => {
    document.querySelector(".tile a").click();
    return Date.now();
  });
  return await awaitInPage(page, "the desktop is shown", () => globalThis.shownAt) - clicked;
}

async function measure(page, port, gatewayPid, { size, withText, megabytes }) {
  const figures = { "click to picture, ms": await openDesktop(page, port) };
  // In earlier releases, only the pointer gives the desktop the focus.
  await page.send("Input.dispatchMouseEvent", { type: "mouseMoved", x: 900, y: 200 });
  // H.264 takes this long to make the first picture sharp.
  await pause(2_500);
  assert.deepEqual(await page.evaluate(() => [innerWidth, innerHeight]), [size[0], size[1] + TOOLBAR]);
  const [left, top] = await page.evaluate(() => globalThis.corner);
  const look = ([x, y, width]) => monitor.row(left + x, top + TOOLBAR + y, width);
  figures["key to picture, ms"] = await timeKeys(page, look);
  Object.assign(figures, megabytes && await timeTransfers(page, megabytes, () => timeKeys(page, look)));
  Object.assign(figures, await watchMotion(page, gatewayPid, look, "picture"));
  figures["key to picture during motion, ms"] = await timeKeys(page, look);
  Object.assign(figures, withText && await watchMotion(page, gatewayPid, look, "text"));
  setMotion("");
  return figures;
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
    const digits = figure.includes("MB/s") ? 2 : /Mbit|a frame/.test(figure) ? 1 : 0;
    const beside = other?.[0] === undefined
      ? ""
      : `; beside ${spread(other, digits)}; ratio ${spread(own.map((one, at) => one / other[at]), 2)}`;
    console.log(`${line}, ${figure}: ${spread(own, digits)}${beside}`);
  }
}

const card = join(site.homes[0], "../etc/xrdp/card.sh");
copyFileSync(new URL("../python/motion.py", import.meta.url), join(card, "../motion.py"));
writeFileSync(card, `python3 /etc/xrdp/motion.py &\n${readFileSync(card, "utf8")}`);
setMotion("");

// Chromium caches nothing from a server whose certificate it does not trust.
const key = new X509Certificate(readFileSync(site.certificate)).publicKey.export({ type: "spki", format: "der" });
const trust = `--ignore-certificate-errors-spki-list=${createHash("sha256").update(key).digest("base64")}`;
const monitor = await startMonitor();
const page = await startChromium(monitor.display, [trust]);
try {
  await page.send("Page.enable");
  await page.send("Page.addScriptToEvaluateOnNewDocument", { source: `(${watch})()` });
  for (const terms of CASES) {
    const { name, size, line } = terms;
    const ports = await Promise.all(site.gateways.map(({ port }) => line ? slowLine(port, line) : port));
    await openWorkspace(page, ports[0]);
    await page.resize(size[0], size[1] + TOOLBAR);
    // Fills the cache.
    for (const port of ports) {
      await openDesktop(page, port);
    }
    const results = ports.map(() => []);
    for (let round = 0; round < ROUNDS; round++) {
      for (const [gateway, port] of ports.entries()) {
        // Release e6b79fcb cannot upload to this build's host with xrdp 0.10.8.
        const megabytes = gateway === 0 && terms.megabytes;
        results[gateway].push(await measure(page, port, site.gateways[gateway].pid, { ...terms, megabytes }));
      }
    }
    report(name, results);
  }
} finally {
  await page.close();
  await monitor.close();
}
