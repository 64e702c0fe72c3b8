// Emulated Windows and Mac keyboards and a touch screen, against a real xrdp with a German layout: TabStories.
import assert from "node:assert/strict";
import { parseEvents } from "../../../../broker-node/gateway/src/test/pages/keyboards.js";
import { compose } from "./input-method.mjs";
import { awaitScreen, awaitTerminal, inSession, open, signIn, withPage } from "./installed-site.mjs";
import { awaitWindow } from "./tab-picture.mjs";

const [portal, user, password] = process.argv.slice(2);
const until = (condition) => inSession(user, `timeout 90 sh -c 'until ${condition}; do sleep 0.2; done'`);

// Unlike a click on the tile, a reload does not bring the terminal to the front later.
async function becomeDevice(page, platform) {
  await page.evaluate((value) => localStorage.setItem("platform", value), platform);
  await page.reload();
  await awaitTerminal(page);
}

// DevTools can report neither Caps Lock nor AltGr, so these are events of the page's own.
function play(page, script) {
  return page.evaluate(async (events) => {
    const field = document.activeElement.shadowRoot.activeElement;
    for (const { type, ...init } of events) {
      field.dispatchEvent(type === "blur"
        ? new FocusEvent("focusout", { bubbles: true, composed: true })
        : new KeyboardEvent(type, { ...init, bubbles: true, composed: true, cancelable: true }));
      await new Promise((resolve) => setTimeout(resolve));
    }
  }, parseEvents(script));
}

// Returns the line that an action types into a terminal.
async function typed(page, action) {
  await inSession(user, "LC_ALL=C.UTF-8 xterm -T Typing -e sh -c 'head -n 1 >part; mv part line' >/dev/null 2>&1 &");
  await until("xdotool getwindowfocus getwindowname | grep -q Typing");
  await action();
  await page.keyboard.press("Enter");
  await until("test -e line");
  return inSession(user, "cat line && rm line");
}

async function windowsKeyboard(page) {
  const altGr = (key, lock = "") => `+ControlLeft::C${lock} +AltRight:AltGraph:G${lock} ~${key}:G${lock}
    -ControlLeft::G${lock} -AltRight:AltGraph:${lock}`;
  assert.equal(await typed(page, async () => {
    await play(page, `~KeyA:a ~CapsLock::L ~KeyB:B:L ${altGr("KeyE:€", "L")} ~CapsLock ~KeyC:c ${altGr("KeyQ:@")}
      +ShiftLeft::S +AltLeft::SA blur ~KeyD:d ~Numpad7:7:N`);
    await compose(page, "Größe ^ café");
  }), "aB€c@d7Größe ^ café");
}

async function macKeyboard(page) {
  await becomeDevice(page, "MacIntel");
  assert.equal(await typed(page, () => play(page, `~KeyX:x +MetaLeft::M +KeyU:u:M -MetaLeft +AltLeft::A ~KeyL:@:A
    ~Digit8:{:A -AltLeft +CapsLock::L ~KeyA:A:L -CapsLock ~KeyB:b ~Backquote:<`)), "@{Ab<");
  await page.getByRole("button", { name: "Keys and settings" }).click();
  await page.screenshot({ path: "target/pictures/tab-mac.png" });
  await page.getByLabel("Use Cmd as Ctrl").uncheck();
  await page.keyboard.press("Escape");
  await page.mouse.move(500, 300);
  assert.equal(await typed(page, () => play(page, "~KeyA:a +MetaLeft::M +KeyU:u:M -MetaLeft")), "au");
}

// Moves fingers from their first positions by the given distances, and lifts them after "beforeLifting".
async function touch(page, fingers, beforeLifting = () => {}) {
  const devTools = await page.context().newCDPSession(page);
  const at = (share) => fingers.map(([x, y, dx = 0, dy = 0], id) => ({ id, x: x + share * dx, y: y + share * dy }));
  const events = [["touchStart", at(0)], ...[0.25, 0.5, 0.75, 1].map((share) => ["touchMove", at(share)])];
  const send = ([type, touchPoints]) => devTools.send("Input.dispatchTouchEvent", { type, touchPoints });
  await Promise.all(events.map(send));
  await beforeLifting();
  await send(["touchEnd", []]);
  await devTools.detach();
}

// Returns the buttons that have gone down or up since the last call, once the last of them has come up.
async function buttons(last) {
  await until(`grep -A2 ButtonRelease events | grep -q "button ${last},"`);
  const events = await inSession(user, "tr -d '\\0' <events && : >events");
  return [...events.matchAll(/Button(Press|Release).*?root:\((\d+),(\d+)\).*?button (\d)/gs)]
    .map(([, kind, x, y, button]) => `${kind === "Press" ? "+" : "-"}${button}@${x},${y}`).join(" ");
}

async function touchScreen(page) {
  await becomeDevice(page, "Linux aarch64");
  await inSession(user, "stdbuf -oL xev -event button -name Touched >>events 2>&1 &");
  await inSession(user, `wmctrl -i -r ${await awaitWindow(user, "Touched")} -b add,fullscreen`);
  await until("xdotool getwindowfocus getwindowgeometry | grep -q 1024x704");
  // The toolbar is 45 pixels high.
  await page.touchscreen.tap(100, 145);
  assert.equal(await buttons(1), "+1@100,100 -1@100,100");
  await touch(page, [[200, 245, 300, 100]]);
  assert.equal(await buttons(1), "+1@200,200 -1@500,300");
  await touch(page, [[300, 345]], async () => assert.equal(await buttons(3), "+3@300,300 -3@300,300"));
  await touch(page, [[400, 445], [500, 445]]);
  assert.equal(await buttons(3), "+3@450,400 -3@450,400");
  await touch(page, [[400, 645, 0, -240], [500, 645, 0, -240]]);
  await page.touchscreen.tap(600, 145);
  assert.match(await buttons(1), /^(\+5@450,600 -5@450,600 ){5,8}\+1@600,100/);
  await touch(page, [[280, 245, -240, 0], [520, 245, 240, 0]]);
  await page.touchscreen.tap(700, 545);
  assert.equal(await buttons(1), "+1@500,300 -1@500,300", "at three times the size");
  await inSession(user, `pkill -u ${user} -x xev`);
  await page.screenshot({ path: "target/pictures/tab-tablet.png" });
  await page.setViewportSize({ width: 390, height: 700 });
  await page.waitForFunction(() =>
    document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas").width === 640);
  await awaitScreen(page);
  await page.screenshot({ path: "target/pictures/tab-phone.png" });
  const settings = page.getByRole("button", { name: "Keys and settings" });
  assert.equal((await settings.boundingBox()).height, 44);
  assert.equal(await typed(page, async () => {
    await settings.tap();
    await page.getByRole("button", { name: "←" }).tap();
    await page.screenshot({ path: "target/pictures/tab-phone-keys.png" });
    // The terminal takes the key after Ctrl+V literally.
    await page.getByRole("button", { name: "Ctrl+V" }).tap();
    await settings.tap();
    await page.getByRole("button", { name: "Ctrl+Z" }).tap();
  }), "\x1b[D\x1a");
}

await withPage(async (page) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, "platform", { value: localStorage.getItem("platform") ?? "Win32" });
    localStorage.setItem("keyboard", "de");
  });
  await signIn(page, portal, user, password);
  await open(page, "terminal");
  await awaitTerminal(page);
  // Only then does the page return to the session without starting anything.
  await page.waitForFunction(() => history.state.reconnect);
  for (const story of [windowsKeyboard, macKeyboard, touchScreen]) {
    await story(page);
  }
  assert.deepEqual(page.faults, []);
}, { hasTouch: true, viewport: { width: 1024, height: 749 } });
