// What the stories of the portal share.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { newPage } from "./browser.mjs";

// What the Java side of the test has set up.
export const site = JSON.parse(readFileSync(process.argv[2], "utf8"));

// Resolves with the first result that is true.
export async function until(what, question, patience = 90_000) {
  const end = Date.now() + patience;
  for (;;) {
    const answer = await question();
    if (answer) {
      return answer;
    }
    if (Date.now() > end) {
      throw new Error(`waited in vain until ${what}`);
    }
    await pause(100);
  }
}

export async function step(name, action) {
  const start = Date.now();
  await action();
  console.log(`${((Date.now() - start) / 1000).toFixed(1).padStart(5)} s  ${name}`);
}

// A browser of its own at the portal's first page.
export async function visit(browser, address, options = {}) {
  const page = await newPage(browser, { ignoreHTTPSErrors: true, ...options });
  page.setDefaultTimeout(90_000);
  await page.goto(address);
  return page;
}

// By keyboard alone.
export async function signIn(page, user, password) {
  await page.locator("#name").fill(user);
  await page.keyboard.press("Tab");
  await page.keyboard.type(password);
  await page.keyboard.press("Enter");
}

export async function picture(page, name) {
  await page.screenshot({ path: join(site.pictures, `${name}.png`) });
}

export async function inThreeWidths(page, name) {
  for (const [width, height, colorScheme] of [[360, 720, "light"], [768, 720, "dark"], [1280, 720, "light"]]) {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} fits ${width}`);
    await picture(page, `${name}-${width}`);
  }
}
