// The script's side of PortalLab, which starts a process for each story and ends the sessions afterwards.
import assert from "node:assert/strict";
import { withBrowser } from "./browser.mjs";
import { usher, usherText } from "./commands.mjs";
import { picture, site } from "./portal-steps.mjs";

const reversals = [];

// Runs the story that the test has named. The lab is replaced after a failure, so only a success cleans up.
export async function play(stories) {
  await stories[site.story]();
  for (const line of reversals) {
    await usherText(...line.split(" "));
  }
}

// Runs a command, and another one after the story.
export async function change(line, reversal) {
  await usherText(...line.split(" "));
  reversals.unshift(reversal);
}

export async function killPrimary() {
  const { primary } = (await usher("cluster", "status")).brokers[0];
  process.kill(site.brokerPids[primary.replace("brokers/", "")], "SIGKILL");
}

// Gives a story Chromium, and fails it if an open page has had an uncaught error.
export function inChromium(story) {
  return () => withBrowser(async (browser) => {
    const pages = () => browser.contexts().flatMap((context) => context.pages());
    try {
      await story(browser);
      assert.deepEqual(pages().flatMap((page) => page.faults ?? []), []);
    } catch (error) {
      // First, since the summary of a test run has only the first lines.
      console.log(error);
      // A page that has crashed must not hide the story's error.
      await Promise.allSettled(pages().map(async (page, number) => {
        console.log(page.url(), page.faults, await page.locator("body").innerText());
        console.log((await page.consoleMessages()).map((message) => message.text()));
        await picture(page, `failure-${site.story}-${number}`);
      }));
      console.log(JSON.stringify(await usher("session", "list").catch(String)));
      throw error;
    }
  });
}
