// A user works on through an upgrade of xrdp, and the next desktop fits its window: XrdpStories.
import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import { copyBothWays } from "./clipboard-samples.mjs";
import { inSession, onHost, open, signIn, usher, withPage } from "./installed-site.mjs";
import { awaitMatch } from "./tab-picture.mjs";

const [portal, user, password, upgrade] = process.argv.slice(2);
const TOOLBAR = 40;

const shell = (line) => inSession(user, line);
const check = async () => (await usher("host", "check", "h1").catch((failed) => failed)).stdout;
const xServer = () => onHost('pgrep -u "$1" -x Xorg', user);

async function awaitHealth() {
  const isHealthy = async () =>
    /STATE_(HEALTHY|RECOVERING)/.test((await usher("host", "get", "h1", "--output=json")).stdout);
  const hasRestarted = async () => /updates +ok/.test(await check());
  for (const deadline = Date.now() + 120_000; !await hasRestarted() || !await isHealthy(); await pause(500)) {
    assert.ok(Date.now() < deadline, "the agent restarts xrdp, and the host recovers");
  }
}

// The picture has this size on the host and in the page, where it is not stretched.
async function expectSize(page, width, height) {
  const canvas = page.locator(`canvas[width='${width}'][height='${height}']`);
  await canvas.waitFor();
  assert.equal((await awaitMatch(page, user)).size, `${width}x${height}`);
  const box = await canvas.boundingBox();
  assert.deepEqual([box.width, box.height], [width, height]);
  await page.getByRole("button", { name: "Download a file" }).waitFor();
}

async function resize(page, width, height) {
  const before = await xServer();
  await page.setViewportSize({ width, height: height + TOOLBAR });
  await expectSize(page, width, height);
  assert.equal(await xServer(), before);
}

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  await expectSize(page, 1280, 720);

  await onHost(upgrade);
  assert.match(await check(), /updates +failed +xrdp \S+ is installed, but 0.10.1 still runs/i);
  const earlier = await awaitMatch(page, user);
  await shell("mousepad /etc/passwd >/dev/null 2>&1 &");
  await awaitMatch(page, user, earlier);

  await onHost('pkill -u "$1" -x xfce4-session', user);
  await page.goto(portal);
  await awaitHealth();
  // The tile may still lead to the session that has ended.
  await page.reload();
  await page.setViewportSize({ width: 1100, height: 660 + TOOLBAR });
  await open(page, "Desktop");
  await expectSize(page, 1100, 660);
  await resize(page, 1280, 720);
  await copyBothWays(page, shell);
  await page.screenshot({ path: "target/pictures/tab-backport.png" });
  assert.deepEqual(page.faults, []);
}, { viewport: { width: 1280, height: 720 + TOOLBAR }, permissions: ["clipboard-read", "clipboard-write"] });
