// Starts the Chromium of this machine for a test. BrowserScript runs the scripts of this folder.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

// Long enough for a busy machine; a wait ends as soon as its condition holds.
const PATIENCE = 30_000;

// A test talks to its own servers alone.
const QUIET = [
  "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run", "--disable-quic"
];

// The first two would load hidden pages for the address bar of every window, at a second of CPU each time.
// Chromium reads only the last such list, so the others repeat Playwright's.
const DISABLED_FEATURES = [
  "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "AvoidUnnecessaryBeforeUnloadCheckSync",
  "BoundaryEventDispatchTracksNodeRemoval", "DestroyProfileOnBrowserClose", "DialMediaRouteProvider",
  "GlobalMediaControls", "HttpsUpgrades", "LensOverlay", "MediaRouter", "PaintHolding",
  "ThirdPartyStoragePartitioning", "Translate", "RenderDocument", "OptimizationHints"
];

// Runs a story with a browser, and closes the browser however the story ends. Flags are Chromium's.
export async function withBrowser(story, flags = [], program = "chromium") {
  const executablePath = process.env.PATH.split(delimiter).map((folder) => join(folder, program)).find(existsSync);
  if (!executablePath) {
    throw new Error(`expected ${program} on the PATH, found none; scripts/test --full installs it`);
  }
  const args = [...QUIET, `--disable-features=${DISABLED_FEATURES.join(",")}`, ...flags];
  const browser = await chromium.launch({ executablePath, args });
  try {
    return await story(browser);
  } finally {
    await browser.close();
  }
}

/*
 * A page with cookies and storage of its own; options are those of Playwright's newContext. Its list "faults" collects
 * uncaught errors and what the content security policy has blocked.
 */
export async function newPage(browser, options = {}) {
  const context = await browser.newContext({
    // Without a GPU, a spinner takes CPU time from the processes that it waits for.
    viewport: { width: 1280, height: 800 }, locale: "en-GB", reducedMotion: "reduce", ...options
  });
  context.setDefaultTimeout(PATIENCE);
  const page = await context.newPage();
  page.faults = [];
  page.on("pageerror", (error) => page.faults.push(error.stack || `${error.name}: ${error.message}`));
  page.on("console", (message) => {
    if (message.text().includes("Content Security Policy")) {
      page.faults.push(message.text());
    }
  });
  return page;
}
