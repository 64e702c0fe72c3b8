// Tabs in a browser that checks certificates. TrustingBrowser sends one step on each line, and ends with an empty one.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync } from "node:fs";
import { createInterface } from "node:readline";
import { newPage, withBrowser } from "./browser.mjs";
import { awaitTerminal, keepEvidence, open, run, signIn, switchLayout, usher } from "./installed-site.mjs";

const [authority, addressOfName] = process.argv.slice(2);
const pages = [];

// Runs in the page: counts its connections to a desktop.
function countConnections() {
  globalThis.connections = 0;
  globalThis.WebSocket = class extends WebSocket {
    constructor(...values) {
      super(...values);
      this.addEventListener("open", () => globalThis.connections++);
    }
  };
}

// Runs in the page: notes when the clock in the top left corner changes, unless something covers it.
function watchClock() {
  let before = "";
  globalThis.ticks = [];
  setInterval(() => {
    const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot?.querySelector("canvas");
    const pixels = canvas?.width ? canvas.getContext("2d").getImageData(0, 0, 140, 50).data : [];
    const sum = pixels.reduce((hash, value) => hash * 31 + value | 0, 0);
    if (sum !== before && pixels.at(-2) > 240 && document.querySelector("#curtain").hidden) {
      before = sum;
      globalThis.ticks.push(performance.now());
    }
  }, 40);
}

async function rememberConnection(page) {
  page.connections = await page.evaluate("connections");
}

const steps = {
  async typeAndSave(page, text) {
    await page.keyboard.type(text);
    await page.keyboard.press("Control+s");
  },
  holdShift: (page) => page.keyboard.down("Shift"),
  async awaitReconnect(page) {
    // The host never hears of this release.
    await page.keyboard.up("Shift");
    await page.waitForFunction((before) => globalThis.connections > before && document.querySelector("#curtain").hidden,
      page.connections, { polling: 100 });
    await rememberConnection(page);
  },
  // One step, so that no tab waits for another before it types.
  async changeLayoutAndType(page, text) {
    await switchLayout(page);
    await steps.awaitReconnect(page);
    await steps.typeAndSave(page, text);
  },
  async assertSameConnection(page) {
    assert.equal(await page.evaluate("connections"), page.connections);
    assert.ok(await page.locator("#curtain").isHidden());
  },
  async startClock(page) {
    await awaitTerminal(page);
    await page.keyboard.type(". ./clock\n");
    await page.evaluate(watchClock);
  },
  // In seconds since the previous call, once the clock runs steadily.
  async longestPause(page) {
    const seen = await page.evaluate("ticks.length");
    await page.waitForFunction((count) => globalThis.ticks.length > count, seen + 10, { polling: 200 });
    const ticks = await page.evaluate("ticks.splice(0, ticks.length, ticks.at(-1))");
    await rememberConnection(page);
    return Math.max(...ticks.slice(1).map((time, index) => time - ticks[index])) / 1000;
  }
};

const terminalTile = (page) => page.getByRole("link", { name: "terminal", exact: true });
// Steps that finish what an earlier one has begun in its window.
const continuations = {};

const stepsInNewWindow = {
  async open(page, portal, user, password, title) {
    pages.push(page);
    await page.addInitScript(countConnections);
    await signIn(page, portal, user, password);
    await open(page, title);
    await rememberConnection(page);
  },
  async downloadFile(page, portal, user, password, path) {
    await signIn(page, portal, user, password);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: /Download an .rdp file for .terminal/ }).click();
    await (await download).saveAs(path);
    await page.close();
  },
  async joinQueue(page, portal, user, password) {
    await signIn(page, portal, user, password);
    await terminalTile(page).click();
    await page.getByText(/You are number .1. in the queue/).waitFor();
    let launches = 0;
    page.on("request", (request) => launches += Number(request.url().endsWith("/api/launch")));
    continuations.awaitSeat = async () => {
      await awaitTerminal(page);
      assert.equal(launches, 0, "a second launch would have joined the end of the queue");
    };
  },
  async startSignIn(page, portal, user, password) {
    const watching = page.waitForEvent("websocket").then((socket) => socket.waitForEvent("framereceived"));
    await Promise.all([watching, signIn(page, portal, user, password)]);
    continuations.awaitSignIn = () => terminalTile(page).waitFor();
  },
  async findInConsole(page, portal, text) {
    await page.goto((await usher("console", "--url", portal)).stdout.match(/https:\S+/)[0]);
    await page.getByRole("link", { name: "Gateways" }).click();
    await page.getByText(text).waitFor();
    await page.screenshot({ path: "target/pictures/console-gateways.png" });
    await page.close();
  }
};

async function perform(browser, [name, ...values]) {
  if (name in continuations) {
    return continuations[name]();
  }
  if (name in steps) {
    return Promise.all(pages.map((page) => steps[name](page, ...values)));
  }
  const page = await newPage(browser, { viewport: { width: 1100, height: 600 } });
  page.setDefaultTimeout(90_000);
  return stepsInNewWindow[name](page, ...values);
}

// Chromium reads its trusted CAs from the home directory.
const home = process.env.HOME;
process.env.HOME = mkdtempSync(`${home}/browser-`);
const database = `${process.env.HOME}/.pki/nssdb`;
mkdirSync(database, { recursive: true });
await run("certutil", ["-A", "-d", `sql:${database}`, "-n", "usher", "-t", "C,,", "-i", authority]);

await withBrowser(async (browser) => {
  process.env.HOME = home;
  let number = 0;
  try {
    for await (const line of createInterface({ input: process.stdin })) {
      if (!line) {
        break;
      }
      console.log(new Date(), line.split("\t")[0]);
      console.log(`step ${++number}: ${await perform(browser, line.split("\t")) ?? ""}`);
    }
  } catch (error) {
    await keepEvidence(browser, error).catch(console.error);
    throw error;
  }
  process.stdin.destroy();
}, ["--no-proxy-server", `--host-resolver-rules=MAP desktops.example.net ${addressOfName}`]);
