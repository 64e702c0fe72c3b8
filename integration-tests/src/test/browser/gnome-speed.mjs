// Measures the first desktop of a user, on GNOME or Xfce, with the same X programs: GnomeBenchmark.
import { setTimeout as pause } from "node:timers/promises";
import { argument as title, password, portal, shell, user } from "./gnome-steps.mjs";
import { awaitScreen, signIn, usher, withPage } from "./installed-site.mjs";

const [KEYS, WATCHED_SECONDS, TOOLBAR] = [9, 3, 40];
// Areas of the desktop, as left, top, width and height.
const [PROMPT, MOVING] = [[70, 105, 560, 60], [70, 427, 400, 40]];
const LINES = {
  loopback: {},
  "5 Mbit/s": { downloadThroughput: 625_000 }
};

// Runs in each page before its scripts.
function watch() {
  const canvas = () => document.querySelector("iron-remote-desktop")?.shadowRoot.querySelector("canvas");
  globalThis.pixels = (area) => new Uint32Array(canvas().getContext("2d").getImageData(...area).data.buffer);
  globalThis.look = (area) => globalThis.pixels(area).reduce((hash, pixel) => hash * 31 + pixel | 0, 0);
  addEventListener("keydown", () => globalThis.pressedAt = performance.now(), true);
}

// Runs in the page: whether the desktop's panel has its text.
const showsPanel = () => new Set(globalThis.pixels([0, 0, 1280, 24])).size > 40;

// Runs in the page: resolves with the time from the next key to a change of the area.
async function timeEcho(area) {
  for (const before = globalThis.look(area); globalThis.look(area) === before;) {
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  return performance.now() - globalThis.pressedAt;
}

// Runs in the page.
async function countChanges([area, seconds]) {
  let [count, before] = [0, globalThis.look(area)];
  for (const end = performance.now() + 1_000 * seconds; performance.now() < end;) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    const now = globalThis.look(area);
    [count, before] = [count + Number(now !== before), now];
  }
  return count;
}

async function timeClick(page) {
  const tile = page.getByRole("link", { name: title, exact: true });
  await tile.waitFor();
  await pause(1_000);
  const start = performance.now();
  await tile.click();
  await awaitScreen(page);
  await page.waitForFunction(showsPanel, null, { polling: 25 });
  return performance.now() - start;
}

// The median. Irregular pauses keep the keys out of step with the frames.
async function timeKeys(page) {
  const times = [];
  while (times.length < KEYS) {
    const echo = page.evaluate(timeEcho, PROMPT);
    await pause(100 + times.length * 37 % 100);
    await page.keyboard.press(times.length % 2 ? "Backspace" : "x");
    times.push(await echo);
    await pause(100);
  }
  return times.toSorted((one, other) => one - other)[KEYS >> 1];
}

async function frameRate(page, kind) {
  await shell(`printf ${kind} >motion`);
  await pause(2_000);
  const frames = await page.evaluate(countChanges, [MOVING, WATCHED_SECONDS]);
  await shell(": >motion");
  await pause(1_500);
  return frames / WATCHED_SECONDS;
}

// Proportional set size, which counts a shared page once over all processes.
const MEMORY = "for pid in $(pgrep -u $USER); do cat /proc/$pid/smaps_rollup; done 2>/dev/null |" +
  " awk '$1 == \"Pss:\" { sum += $2 } END { print sum / 1024 }'";
const PROGRAMS = `: >motion; python3 /opt/motion.py --window >/dev/null 2>&1 &
  xterm -fa Monospace -fs 16 -geometry 48x4+60+70 -e cat >/dev/null 2>&1 &
  busctl --user set-property org.gnome.Shell /org/gnome/Shell org.gnome.Shell OverviewActive b false 2>/dev/null
  gsettings set org.gnome.desktop.peripherals.keyboard repeat false 2>/dev/null; true`;

await withPage(async (page) => {
  const report = (figure, value) => console.log(`${title}, ${figure}: ${Math.round(value)}`);
  await page.addInitScript(watch);
  const tools = await page.context().newCDPSession(page);
  await tools.send("Network.enable");
  await signIn(page, portal, user, password);
  report("click to a new desktop, ms", await timeClick(page));
  await pause(10_000);
  report("memory, MiB", Number(await shell(MEMORY)));
  await page.goto(portal);
  report("click to a running desktop, ms", await timeClick(page));
  await shell(PROGRAMS);
  await pause(4_000);
  for (const [line, limits] of Object.entries(LINES)) {
    await tools.send("Network.emulateNetworkConditions",
      { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput: -1, ...limits });
    await page.mouse.click(400, 150 + TOOLBAR);
    await pause(1_000);
    report(`${line}, key to picture, ms`, await timeKeys(page));
    for (const kind of ["picture", "text"]) {
      report(`${line}, moving ${kind}, frames a second`, await frameRate(page, kind));
    }
  }
  await usher("session", "log-off", `--user=${user}`, "--yes");
  await page.locator("#curtain").waitFor();
}, { viewport: { width: 1280, height: 704 + TOOLBAR } });
