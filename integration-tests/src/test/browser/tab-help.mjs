// The help desk sees a desktop of an unusual size, survives a crash of its viewer and a resize, and types: TabStories.
import assert from "node:assert/strict";
import { newPage } from "./browser.mjs";
import { inSession, open, signIn, usher, withPage } from "./installed-site.mjs";
import { awaitMatch, awaitWindow, crashAndAwaitRestart, watchCrashes } from "./tab-picture.mjs";

const [portal, user, password] = process.argv.slice(2);

// What X makes of each key, with the German layout that the user has.
const KEYS = {
  ArrowLeft: "Left", ArrowUp: "Up", ArrowRight: "Right", ArrowDown: "Down", Home: "Home", End: "End", PageUp: "Prior",
  PageDown: "Next", Delete: "Delete", Pause: "Pause", KeyY: "z", "AltRight+KeyQ": "ISO_Level3_Shift at",
  // With sticky keys this would be a capital.
  ShiftLeft: "Shift_L", KeyA: "a",
  Escape: "Escape"
};

const [FIRST_SIZE, SECOND_SIZE] = ["1004x600", "1060x560"];

// Clicks into a window, at a distance from its lower right corner. The helper's picture is scaled.
async function click(page, title, [left, up]) {
  const facts = await inSession(user, `xwininfo -id ${await awaitWindow(user, title)}`);
  const [x, y, width, height] = ["X", "Y", "Width", "Height"].map((name) => Number(facts.match(`${name}: +(\\d+)`)[1]));
  const canvas = page.locator("canvas");
  const scale = await canvas.evaluate((element) => element.getBoundingClientRect().width / element.width);
  await canvas.click({ position: { x: (x + width - left) * scale, y: (y + height - up) * scale } });
}

async function allow(page, helper, status) {
  await helper.locator("#headline:has-text('to agree'), #action:visible").waitFor();
  assert.match(await helper.locator("#curtain").innerText(), status);
  await awaitWindow(user, "Fernhilfe zulassen");
  assert.match(await inSession(user, `pgrep -a -u ${user} gxmessage`), / admin von Ihrem Helpdesk/);
  await click(page, "Fernhilfe zulassen", [45, 22]);
  await awaitWindow(user, "Ihr Bildschirm ist freigegeben");
  assert.equal((await awaitMatch(helper, user)).size, FIRST_SIZE);
}

await withPage(async (page, browser) => {
  await page.addInitScript(() => localStorage.setItem("keyboard", "de"));
  await signIn(page, portal, user, password);
  // For the next page. The host itself is not German.
  await page.evaluate(() => localStorage.setItem("language", "de"));
  const [launch] = await Promise.all([page.waitForResponse("**/api/launch"), open(page, "Desktop")]);
  const session = (await launch.json()).session.replace("sessions/", "");
  await inSession(user, "xev -event keyboard -geometry 200x200+150+100 >keys 2>&1 &");
  await awaitWindow(user, "Event Tester");

  const helper = await newPage(browser, { ignoreHTTPSErrors: true });
  helper.setDefaultTimeout(120_000);
  const crashes = await watchCrashes(helper);
  await helper.goto(JSON.parse((await usher("console", `--url=${portal}`, "--output=json")).stdout).link);
  await helper.waitForURL(`${portal}console/`);
  await helper.goto(`${portal}shadow.html?session=${session}&mode=control`);
  await helper.getByRole("button", { name: "Ask the user" }).click();
  await allow(page, helper, /The question is on their screen/);

  await crashAndAwaitRestart(helper);
  await allow(page, helper, /The viewer crashed and was restarted/);

  await page.setViewportSize({ width: 1060, height: 600 });
  await helper.locator(`canvas[width='${parseInt(SECOND_SIZE)}']`).waitFor();
  assert.equal((await awaitMatch(helper, user)).size, SECOND_SIZE);

  await click(helper, "Event Tester", [50, 50]);
  for (const key of Object.keys(KEYS)) {
    await helper.keyboard.press(key);
  }
  const events = await inSession(user, "timeout 60 sh -c 'until grep -q Escape keys; do sleep 0.1; done'; cat keys");
  const pressed = [...events.matchAll(/KeyPress.*?keysym \w+, (\w+)/gs)].map(([, name]) => name);
  await helper.screenshot({ path: "target/pictures/tab-help.png" });
  assert.equal(pressed.join(" "), Object.values(KEYS).join(" "));
  assert.equal(crashes.length, 1);
}, { viewport: { width: 1004, height: 641 } });
