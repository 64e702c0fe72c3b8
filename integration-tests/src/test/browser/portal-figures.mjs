/*
 * Measures desktops in tabs through one gateway, and then the same desktops in xfreerdp through another: TabBenchmark.
 * Every desktop shows a clock that ticks once a second. Times are those of the first user, beside all the others.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, openSync, readFileSync, readSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { withBrowser } from "./browser.mjs";
import { usher } from "./commands.mjs";
import { awaitTerminal } from "./portal-desktop-steps.mjs";
import { signIn, site, until, visit } from "./portal-steps.mjs";

const [WIDTH, HEIGHT] = [800, 600];
const [OPENINGS, KEYS, WATCHED_SECONDS] = [5, 20, 15];
// The line of the terminal's prompt.
const PROMPT = { x: 70, y: 160, width: 600, height: 24 };
const rows = [];

function spread(times) {
  const sorted = times.map(Math.round).sort((one, other) => one - other);
  return `${sorted[sorted.length >> 1]} (${sorted[0]}-${sorted.at(-1)})`;
}

async function repeat(times, measure) {
  const results = [];
  while (results.length < times) {
    results.push(await measure(results.length));
  }
  return results;
}

async function costOf({ pid }) {
  const ticks = () => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11, 13)
    .reduce((sum, field) => sum + Number(field), 0);
  const before = ticks();
  await pause(1_000 * WATCHED_SECONDS);
  const kilobytes = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1];
  return { "% of a core": ((ticks() - before) / WATCHED_SECONDS).toFixed(1), MB: Math.round(kilobytes / 1024) };
}

// A client opens a user's desktop and resolves at its first picture with { close, timeKey }.
async function measure(way, gateway, open) {
  const [first, ...others] = site.users;
  let probe = await open(first, true);
  const opened = [];
  for (const count of site.counts) {
    while (opened.length + 1 < count) {
      opened.push(await open(others[opened.length], false));
    }
    const openings = await repeat(OPENINGS, async () => {
      await probe.close();
      probe = await open(first, true);
      return probe.milliseconds;
    });
    await pause(1_000);
    const keys = await repeat(KEYS, (number) => pause(100).then(() => probe.timeKey(number % 2 === 0)));
    rows.push({ way, desktops: count, "first picture, ms": spread(openings), "key, ms": spread(keys),
      ...await costOf(gateway) });
  }
  await Promise.all([probe, ...opened].map((each) => each.close()));
}

// Runs in the page: resolves with the time from the next key to a change in a part of the canvas.
function timeUntilChange({ x, y, width, height }) {
  const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
  const look = () => new Uint32Array(canvas.getContext("2d").getImageData(x, y, width, height).data.buffer);
  const before = look();
  globalThis.timed = new Promise((resolve) => addEventListener("keydown", ({ timeStamp }) => {
    const compare = () => look().some((pixel, place) => pixel !== before[place])
      ? resolve(performance.now() - timeStamp) : setTimeout(compare);
    compare();
  }, { once: true, capture: true }));
}

function inTabs(browser) {
  const portal = `https://127.0.0.1:${site.gateways[0].port}/`;
  const pages = new Map();
  return async ({ name, password }) => {
    if (!pages.has(name)) {
      pages.set(name, await visit(browser, portal, { viewport: { width: WIDTH, height: HEIGHT + 40 } }));
      await signIn(pages.get(name), name, password);
    }
    const page = pages.get(name);
    const tile = page.getByRole("link", { name: "Office desktop" });
    await tile.waitFor();
    const start = performance.now();
    await tile.click();
    await awaitTerminal(page);
    return {
      milliseconds: performance.now() - start,
      close: () => page.goto(portal),
      async timeKey(isLetter) {
        await page.evaluate(timeUntilChange, PROMPT);
        await page.keyboard.press(isLetter ? "x" : "Backspace");
        return page.evaluate(() => globalThis.timed);
      }
    };
  };
}

// A screen whose pixels are in a file.
async function startScreen(folder) {
  const server = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-fbdir", folder,
    "-screen", "0", `${WIDTH}x${HEIGHT}x24`]);
  const display = `:${String((await once(server.stdout, "data"))[0]).trim()}`;
  const file = join(folder, "Xvfb_screen0");
  const [handle, start] = [openSync(file), readFileSync(file).length - 4 * WIDTH * HEIGHT];
  function line(y) {
    const pixels = Buffer.alloc(4 * PROMPT.width);
    readSync(handle, pixels, 0, pixels.length, start + 4 * (y * WIDTH + PROMPT.x));
    return pixels;
  }
  return { server, line, env: { DISPLAY: display, HOME: folder, PATH: process.env.PATH } };
}

function inFreeRdp(watched, unwatched) {
  return async ({ name, password }, isProbe) => {
    const { env, line } = isProbe ? watched : unwatched;
    const start = performance.now();
    const client = spawn("xfreerdp", [`/v:127.0.0.1:${site.gateways[1].port}`, `/u:${name}`, `/p:${password}`,
      "/cert:ignore", `/size:${WIDTH}x${HEIGHT}`], { env, stdio: "ignore" });
    const hasLetters = () => new Set(new Uint32Array(line(97).buffer)).size > 6;
    await until(`${name} is connected`, async () => isProbe ? hasLetters()
      : (await usher("session", "list", `--user=${name}`)).sessions[0].state === "STATE_ACTIVE");
    return {
      milliseconds: performance.now() - start,
      close: () => client.kill() && once(client, "exit").then(() => isProbe && until("it is gone", () => !hasLetters())),
      timeKey: (isLetter) => timeKeyOnScreen(watched, isLetter ? "x" : "BackSpace")
    };
  };
}

// The program that presses the key takes longer to start than the key to come back, so it says when it is ready.
async function timeKeyOnScreen({ env, line }, key) {
  const look = () => line(PROMPT.y + PROMPT.height / 2);
  const before = look();
  const words = ["mousemove", "300", "220", "exec", "--sync", "--args", "1", "echo", "key", "--delay", "0", key];
  await once(spawn("xdotool", words, { env }).stdout, "data");
  const start = performance.now();
  while (look().equals(before)) {
    await pause(1);
  }
  return performance.now() - start;
}

await usher("pool", "update", "desktops", "--max-sessions-per-host=100");
const card = join(site.homes[0], "../etc/xrdp/card.sh");
writeFileSync(card, "xterm -geometry 40x4+60+400 -e bash -c 'while printf \"%(%T)T\\n\"; do read -t 1; done' &\n"
  + `sleep 1\n${readFileSync(card, "utf8")}`);
await withBrowser((browser) => measure("tab", site.gateways[0], inTabs(browser)));
const folders = [1, 2].map(() => mkdtempSync(join(tmpdir(), "usher-screen-")));
const screens = await Promise.all(folders.map(startScreen));
try {
  await measure("RDP port", site.gateways[1], inFreeRdp(...screens));
} finally {
  screens.forEach((screen) => screen.server.kill());
  folders.forEach((folder) => rmSync(folder, { recursive: true }));
  console.table(rows);
}
