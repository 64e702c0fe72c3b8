// Compares the picture in a tab with the screen of the X server on the host, and crashes the tab's RDP client.
import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import { hostScreen } from "./decoder-steps.mjs";
import { awaitScreen, inSession } from "./installed-site.mjs";

const TIMEOUT = 90_000;
// Of 255. RemoteFX loses less than this in a block, and a wrong letter makes more of a difference.
const TOLERANCE = 12;

// Runs here and in the page: the mean red, green and blue of each block of 8 by 8 pixels.
function blockMeans({ width, height, data }, channels = [0, 1, 2]) {
  const columns = Math.ceil(width / 8);
  const sums = new Uint16Array(3 * columns * Math.ceil(height / 8));
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      for (let channel = 0; channel < 3; channel++) {
        sums[3 * ((y >> 3) * columns + (x >> 3)) + channel] += data[4 * (y * width + x) + channels[channel]];
      }
    }
  }
  return { size: `${width}x${height}`, means: Array.from(sums, (sum) => sum >> 6) };
}

async function hostPicture(user) {
  return blockMeans(await hostScreen((line) => inSession(user, line)), [2, 1, 0]);
}

async function tabPicture(page) {
  return JSON.parse(await page.evaluate(`{
    const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
    JSON.stringify((${blockMeans})(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height)));
  }`));
}

function differences(one, other) {
  return one.means.filter((mean, at) => Math.abs(mean - other.means[at]) > TOLERANCE).length;
}

/*
 * Waits until the tab shows what the host's screen has, and returns that picture. It must not be blank, and must differ
 * from an "earlier" one by more than a cursor or clock, since a frozen tab matches until the host has drawn a change.
 */
export async function awaitMatch(page, user, earlier) {
  await awaitScreen(page);
  for (const deadline = Date.now() + TIMEOUT; ; await pause(200)) {
    const [host, tab] = [await hostPicture(user), await tabPicture(page)];
    const isDrawn = new Set(host.means).size > 32 && (!earlier || differences(host, earlier) > 300);
    if (isDrawn && host.size === tab.size && differences(host, tab) === 0) {
      return host;
    }
    assert.ok(Date.now() < deadline, isDrawn
      ? `the tab (${tab.size}) differs from the host (${host.size}) in ${differences(host, tab)} values`
      : "the host's screen is blank or unchanged");
  }
}

// Returns the id of the window with this title, once it is visible.
export async function awaitWindow(user, title) {
  return inSession(user,
    `timeout 90 sh -c 'until xdotool search --onlyvisible --limit 1 --name "${title}"; do sleep 0.2; done'`);
}

// Prepares a page for crashClient. Returns a list that collects the crashes which the page reports.
export async function watchCrashes(page) {
  await page.addInitScript(() => {
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (message) {
      globalThis.rdpSocket = this;
      send.call(this, message);
    };
  });
  const reports = [];
  page.on("request", (request) => {
    if (request.url().endsWith("/api/client-crash")) {
      reports.push(request.postDataJSON().message);
    }
  });
  return reports;
}

// Causes a real panic by a frame with an empty region. The page's workaround only sees messages from the network.
export async function crashClient(page) {
  const words = (...values) => values.flatMap((value) => [value & 0xff, value >> 8]);
  const block = (type, body) => [...words(type, 8 + body.length, 0, 1), ...body];
  const frame = [
    // The codec's headers: sync, versions, channels and context.
    ...words(0xccc0, 12, 0, 0xacca, 0xcacc, 0x100, 0xccc1, 10, 0, 0x101, 0x100),
    ...words(0xccc2, 12, 0, 1, 640, 480, 0xccc3, 13, 0, 0xff01), 0, ...words(64, 0x2828),
    ...block(0xccc4, words(0, 0, 1)),
    ...block(0xccc6, [1, ...words(1, 300, 200, 0, 0, 0xcac1, 1)]),
    ...block(0xccc7, words(0xcac2, 0, 0x5051, 0x4000, 0, 0, 0)),
    ...block(0xccc5, [])];
  const command = [...words(6, 0, 0, 640, 480), 32, 0, 0, 3, ...words(640, 480, frame.length, 0), ...frame];
  await page.evaluate((packet) => {
    globalThis.rdpSocket.dispatchEvent(new MessageEvent("message", { data: Uint8Array.from(packet).buffer }));
  }, [0, 0x80, 6 + command.length, 4, ...words(command.length), ...command]);
}

export async function crashAndAwaitRestart(page) {
  await Promise.all([page.waitForEvent("load"), crashClient(page)]);
}
