// Chromium by plain DevTools commands, for measurements: Playwright traces the network, which slows a page down.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const FLAGS = ["--test-type", "--remote-debugging-pipe", "--no-first-run", "--no-proxy-server", "--disable-quic",
  "--disable-background-networking", "--disable-component-update", "--disable-sync",
  ...process.getuid?.() === 0 ? ["--no-sandbox"] : []];

// Resolves with one page: "send" gives it a command, and "evaluate" calls a function in it.
export async function startChromium(display, flags) {
  const profile = mkdtempSync(join(tmpdir(), "usher-chromium-"));
  const browser = spawn("chromium", [...FLAGS, `--user-data-dir=${profile}`, ...flags],
    { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"], env: { ...process.env, DISPLAY: display } });
  const waiting = new Map();
  let unfinished = "";
  browser.stdio[4].setEncoding("utf8").on("data", (text) => {
    const messages = (unfinished + text).split("\0");
    unfinished = messages.pop();
    messages.map((message) => JSON.parse(message)).forEach((message) => waiting.get(message.id)?.(message));
  });
  async function command(method, params, sessionId) {
    const id = waiting.size + 1;
    browser.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    const { result, error } = await new Promise((resolve) => waiting.set(id, resolve));
    if (error || result.exceptionDetails) {
      throw new Error(`${method} failed: ${JSON.stringify(error ?? result.exceptionDetails)}`);
    }
    return result;
  }
  const { targetId } = await command("Target.createTarget", { url: "about:blank" });
  const { sessionId } = await command("Target.attachToTarget", { targetId, flatten: true });
  const send = (method, params = {}) => command(method, params, sessionId);
  return {
    send,
    async evaluate(action, ...values) {
      const expression = `(${action})(...${JSON.stringify(values)})`;
      return (await send("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true })).result.value;
    },
    async cpuSeconds() {
      return (await command("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
    },
    // Gives the page this size.
    async resize(width, height) {
      const [sides, bars] = await this.evaluate(() => [outerWidth - innerWidth, outerHeight - innerHeight]);
      const { windowId } = await command("Browser.getWindowForTarget", { targetId });
      await command("Browser.setWindowBounds",
        { windowId, bounds: { left: 0, top: 0, width: width + sides, height: height + bars } });
    },
    async close() {
      // After a signal, the browser's child processes would still write to the profile.
      await Promise.all([once(browser, "close"), command("Browser.close")]);
      rmSync(profile, { recursive: true, maxRetries: 10 });
    }
  };
}
