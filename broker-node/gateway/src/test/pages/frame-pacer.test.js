// The pace of frame acknowledgements, with a simulated host, line and clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fastPath, frameMarker, newStream, onChannel, surfaceBits, words } from "./rdp-fixtures.js";

const marker = (action, id) => fastPath(4, frameMarker(action, id));

// A host like xrdp sends 25 frames a second, of which four may be unacknowledged. Reports on the last 10 of 15 seconds.
function simulate(context, { transfer, oneWay }) {
  let [now, lineFree, nextFrame, sent, acknowledged] = [0, 0, 0, 0, 0];
  const events = new Set();
  const schedule = (action, delay) => [...events.add({ action, due: now + Math.ceil(delay) })].at(-1);
  context.mock.method(performance, "now", () => now);
  context.mock.method(globalThis, "setTimeout", schedule);
  context.mock.method(globalThis, "clearTimeout", (event) => events.delete(event));
  const filter = newStream({ send: (ack) => schedule(() => acknowledged = ack.at(-4) + 256 * ack.at(-3), oneWay) });
  const waits = [];
  for (; now < 15_000; now++) {
    events.forEach((event) => event.due <= now && events.delete(event) && event.action());
    if (now >= nextFrame && sent - acknowledged < 4) {
      const [id, wait] = [++sent, Math.max(0, lineFree - now)];
      [nextFrame, lineFree] = [now + 40, now + wait + transfer];
      schedule(() => filter(marker(0, id)), wait + oneWay);
      schedule(() => filter(fastPath(4, surfaceBits([], 0)), marker(1, id)), wait + transfer + oneWay);
      waits.push(...now < 5_000 ? [] : [wait]);
    }
  }
  context.mock.restoreAll();
  return { framesPerSecond: waits.length / 10, longestWait: Math.max(...waits) };
}

test("an acknowledgement has the ids of the user, the share and the frame", () => {
  const sent = [];
  const attachUserConfirm = [3, 0, 0, 11, 2, 0xf0, 0x80, 0x2e, 0, 0, 6];
  const demandActive = onChannel(1003, words(10, 0x11, 1002, 0x03ea, 1));
  newStream({ send: (ack) => sent.push(...ack) })(attachUserConfirm, demandActive, marker(0, 9), marker(1, 0x20009));
  assert.deepEqual(sent, [3, 0, 0, 37, 2, 0xf0, 0x80, 0x64, 0, 6, 3, 0xeb, 0x70, 0x80, 22,
    ...words(22, 0x17, 1007, 0x03ea, 1, 0x100, 8, 0x38, 0, 9, 2)]);
});

test("a line that is fast enough gets every frame, also over a distance", (context) => {
  assert.deepEqual(simulate(context, { transfer: 30, oneWay: 50 }), { framesPerSecond: 25, longestWait: 0 });
});

test("frames do not queue before a slow line, and still use most of it", (context) => {
  for (const transfer of [60, 200, 500]) {
    const { framesPerSecond, longestWait } = simulate(context, { transfer, oneWay: 20 });
    assert.ok(longestWait < transfer / 2, `a frame of ${transfer} ms waited ${longestWait} ms`);
    assert.ok(framesPerSecond * transfer >= 750, `${framesPerSecond} frames of ${transfer} ms in a second`);
  }
});
