// What a user keeps when a gateway or the brokers go away: part of PortalStories.
import assert from "node:assert/strict";
import { screensOf } from "./lab-hosts.mjs";
import { awaitTerminal, desktopSize, run } from "./portal-desktop-steps.mjs";
import { picture, site, step, until } from "./portal-steps.mjs";
import { drop } from "./portal-workplace-steps.mjs";

// Prints the X server's mask of modifiers and mouse buttons, without the lock keys.
const PRESSED = `
from ctypes import *
x = CDLL("libX11.so.6")
x.XOpenDisplay.restype = c_void_p
display = c_void_p(x.XOpenDisplay(None))
results = [c_ulong() for _ in range(7)]
x.XQueryPointer(display, x.XDefaultRootWindow(display), *map(byref, results))
print(results[-1].value & ~0x12)
`;
const SHIFT_CONTROL_AND_LEFT_BUTTON = 0x105;

const clearCanvas = (canvas) => canvas.getContext("2d").reset();

export async function loseTheAddress(page, address) {
  const [screen] = await screensOf(site.users.alice);
  const pressed = async () => Number(await screen.run("python3", "-c", PRESSED));
  let allowLaunch;
  const allowed = new Promise((resolve) => allowLaunch = resolve);
  await step("the address moves while she holds keys and a button, and the last picture stays", async () => {
    await drop(page, "report.txt", 1);
    await page.mouse.down();
    await page.keyboard.down("Shift");
    await page.keyboard.down("ControlRight");
    await until("the host has them pressed", async () => await pressed() === SHIFT_CONTROL_AND_LEFT_BUTTON);
    await page.route("**/api/launch", (route) => allowed.then(() => route.continue()), { times: 1 });
    address.cut();
    await page.keyboard.up("Shift");
    address.move();
    await page.getByText("Connection lost").waitFor();
    await page.keyboard.up("ControlRight");
    await page.mouse.up();
    // A pointer over the desktop would give it the focus.
    await page.mouse.move(0, 0);
    const terminal = () => page.screenshot({ clip: { x: 70, y: 130, width: 150, height: 60 } });
    const before = await terminal();
    // As the client does when it connects.
    await page.locator("canvas").evaluate(clearCanvas);
    assert.ok(before.equals(await terminal()), "the terminal is still to be seen");
    await picture(page, "portal-interrupted");
  });
  await step("she is back with the focus and nothing pressed, and is told about her upload", async () => {
    allowLaunch();
    await awaitTerminal(page);
    await page.locator("iron-remote-desktop:focus").waitFor();
    await until("the host has nothing pressed", async () => await pressed() === 0);
    await page.getByText("The transfer was interrupted").waitFor();
  });
  await step("the old connection, which nobody has closed, does not keep the clipboard", async () => {
    await page.evaluate(() => navigator.clipboard.writeText("moved"));
    await until("the desktop has the text", async () =>
      await run(page, "alice", "echo $(timeout 2 xclip -o -sel c)") === "moved");
  });
}

export async function resizeWithoutBrokers(page) {
  await step("while no broker answers, a new size of the window waits and the desktop works", async () => {
    const unavailable = (route) => route.fulfill({ status: 503, json: { code: "unavailable" } });
    await page.route("**/api/launch*", unavailable);
    await page.setViewportSize({ width: 1200, height: 800 });
    // One of them may be the regular poll.
    await page.waitForResponse("**/api/launch-state");
    await page.waitForResponse("**/api/launch-state");
    assert.equal(await run(page, "alice", "id -un"), "alice");
    await page.unroute("**/api/launch*", unavailable);
    await until("it has the new size", async () => await desktopSize(page) === "1200x760");
    await awaitTerminal(page);
    assert.equal(await run(page, "alice", "id -un"), "alice");
  });
}
