// Copied text arrives unchanged, or is refused with a reason: part of PortalStories.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  SHORT, awaitInBrowser, awaitOnDesktop, copyBothWays, copyInBrowser, copyOnDesktop
} from "./clipboard-samples.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { awaitTerminal, desktopSize } from "./portal-desktop-steps.mjs";
import { picture, site, step, until } from "./portal-steps.mjs";
import { closeNotice, entered } from "./portal-text-steps.mjs";

// The lab's hosts have no channel to the session helper at first.
export async function copyAnyText(page) {
  const [screen] = await screensOf(site.users.alice);
  const shell = (line) => screen.run("sh", "-c", line);
  const isOld = (await shell("/usr/sbin/xrdp --version")).startsWith("xrdp 0.9");
  await step("without the helper, text arrives unchanged or is refused", async () => {
    await copyBothWays(page, shell, isOld ? SHORT : undefined);
    if (isOld) {
      await expectNoPaste(page, shell, ["ü", 16_001], /up to .16,000. characters/);
      await expectNoPaste(page, shell, ["Danke 👍🏽!"], "isn’t set up to receive emoji");
      await expectNoCopy(page, shell, ["Bitte 😀"], "isn’t set up to send emoji");
      await expectNoCopy(page, shell, ["ü", 32_001], /larger than .64 kB/);
    }
  });
  const file = join(site.homes[0], "../etc/xrdp/xrdp.ini");
  const original = readFileSync(file, "utf8");
  writeFileSync(file, original.replace("[Channels]\n", "[Channels]\nusher=true\n"));
  await reconnect(page, shell).finally(() => writeFileSync(file, original));
  await step("with the helper, text of any kind arrives unchanged, up to the limits", async () => {
    await copyBothWays(page, shell);
    if (isOld) {
      await expectNoPaste(page, shell, ["ü", 500_001], /up to .1 MB/);
      await expectNoCopy(page, shell, ["0123456789", 1_000_001], /larger than .10 MB/);
    }
  });
  await pasteAtOnce(page, shell);
}

async function expectNoPaste(page, shell, sample, reason) {
  await copyInBrowser(page, "earlier");
  await awaitOnDesktop(shell, "earlier");
  await copyInBrowser(page, ...sample);
  await awaitOnDesktop(shell, "");
  await picture(page, "portal-paste-refused");
  await closeNotice(page, reason);
}

async function expectNoCopy(page, shell, sample, reason) {
  await copyOnDesktop(shell, "earlier");
  await awaitInBrowser(page, "earlier");
  await copyOnDesktop(shell, ...sample);
  await closeNotice(page, reason);
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "earlier");
}

function reconnect(page, shell) {
  return step("a new connection does not bring back what she had copied before", async () => {
    await copyInBrowser(page, "older");
    await awaitOnDesktop(shell, "older");
    await copyOnDesktop(shell, "newer");
    await awaitInBrowser(page, "newer");
    await page.setViewportSize({ width: 1000, height: 700 });
    await until("the desktop has the new size", async () => await desktopSize(page) === "1000x660");
    await awaitTerminal(page);
    await page.getByRole("button", { name: "Download a file" }).waitFor();
    assert.equal(await shell("xclip -o -sel c"), "newer");
  });
}

// The second text is the one that the browser has last got from the desktop.
function pasteAtOnce(page, shell) {
  return step("she comes back from another window and pastes at once", async () => {
    await copyOnDesktop(shell, "again");
    await awaitInBrowser(page, "again");
    for (const copied of ["Schnell 🏃", "again"]) {
      assert.equal(await entered(page, async () => {
        await page.evaluate(async (text) => {
          dispatchEvent(new Event("blur"));
          await navigator.clipboard.writeText(text);
          dispatchEvent(new Event("focus"));
        }, copied);
        await page.keyboard.press("Control+v");
        await until("the field has the text", () => hasPasted(page, shell, copied));
      }), copied);
    }
  });
}

// Enter would overtake the paste. Selected text is on the primary selection.
async function hasPasted(page, shell, text) {
  await page.keyboard.press("Control+a");
  return await shell("timeout 5 xclip -o || true") === text;
}
