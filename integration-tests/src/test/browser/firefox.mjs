// Starts the Firefox of this machine for a test, by WebDriver BiDi.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { firefox } from "playwright-core";

// A test talks to its own servers alone: all others are behind a proxy on loopback that does not exist.
const QUIET = { "network.proxy.type": 1, "network.proxy.ssl": "127.0.0.1", "network.proxy.ssl_port": 1,
  "network.proxy.http": "127.0.0.1", "network.proxy.http_port": 1, "network.proxy.failover_direct": false,
  "network.proxy.allow_bypass": false, "network.dns.disablePrefetch": true, "network.trr.mode": 5 };

// Runs a story with a browser, and closes the browser however the story ends.
export async function withFirefox(story, labAddress = "") {
  const executablePath = process.env.PATH.split(delimiter).map((folder) => join(folder, "firefox")).find(existsSync);
  if (!executablePath) {
    throw new Error("expected firefox on the PATH, found none; scripts/test --full installs it");
  }
  const firefoxUserPrefs = { ...QUIET, "network.proxy.no_proxies_on": labAddress };
  const browser = await firefox.launch({ channel: "moz-firefox", executablePath, firefoxUserPrefs });
  try {
    return await story(browser);
  } finally {
    await browser.close();
  }
}
