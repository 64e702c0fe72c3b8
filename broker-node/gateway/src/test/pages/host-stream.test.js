// What the RDP client gets of the host's bytes. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { provideSocket } from "./ironrdp/client-socket.js";
import { HostStream } from "./ironrdp/host-stream.js";
import {
  SYNC, decoder, fastPath, frame, frameMarker, mutate, newCanvas, newStream, onChannel, surfaceBits, words
} from "./rdp-fixtures.js";
import { encodeTile } from "./remotefx-encoder.js";

const packet = (message, codec) => fastPath(4, surfaceBits(message, codec));
const chunk = (channel, data) => onChannel(channel, [...words(data.length, 0, 3, 0), ...data]);

const SOUND = chunk(1005, [...words(7, 20), ...Array(20).fill(0)]);
const NO_SOUND = chunk(1004, words(0x50, 2, 0, 0, 0, 0));
const POINTER = fastPath(8, words(5, 5));
const BITMAP = fastPath(1, [...words(1, 1, 0, 0, 0, 0, 1, 1, 32, 0, 4), 1, 2, 3, 4]);
const FONT_MAP = onChannel(1003, words(26, 0x17, 1002, 0, 0, 0x100, 0, 0x28, 0, 0, 0, 3, 4));
const EMPTY = [300, 200, 0, 0];
const RED_PIXEL = frame([[0, 0, 1, 1]], [encodeTile(() => [255, 0, 0], 0, 0)]);
console.warn = () => {};

test("sound, frame markers and an empty region do not reach the client, wherever a message ends", () => {
  const data = [...frameMarker(0, 1), ...surfaceBits(frame([EMPTY])), ...frameMarker(1, 1)];
  const bytes = [...NO_SOUND, ...fastPath(0x24, data.slice(0, 9)), ...SOUND, ...fastPath(0x34, data.slice(9, 50)),
    ...POINTER, ...fastPath(0x14, data.slice(50))];
  for (let cut = 0; cut <= bytes.length; cut++) {
    assert.deepEqual(newStream()(bytes.slice(0, cut), bytes.slice(cut)),
      [...NO_SOUND, ...POINTER, ...packet(frame([[0, 0, 1, 1]]))]);
  }
});

test("the client gets the end of the connection sequence apart from what follows it", () => {
  const received = [];
  const socket = {
    close() {},
    addEventListener: (type, listener) => socket.receive = listener,
    dispatchEvent: ({ data }) => received.push([...new Uint8Array(data)])
  };
  provideSocket(socket, new HostStream({ send() {} }), new AbortController().signal);
  for (const bytes of [[], [...FONT_MAP, ...POINTER]]) {
    socket.receive({ isTrusted: true, data: Uint8Array.from(bytes).buffer, stopImmediatePropagation() {} });
  }
  assert.deepEqual(received, [[...FONT_MAP], [...POINTER]]);
});

test("the clipboard's Monitor Ready is noticed, and the dynamic channels of the logon window are not", () => {
  let noticed = 0;
  const filter = newStream({ onClipboardReady: () => noticed++ });
  filter(NO_SOUND);
  assert.equal(noticed, 0);
  filter(chunk(1004, words(1, 0, 0, 0)));
  assert.equal(noticed, 1);
});

test("an empty region in the first tile draws no pixel of that tile", () => {
  assert.deepEqual(newStream()(packet(frame([[5, 5, 0, 0]]))), packet(frame([[0x4000, 0x4000, 1, 1]])));
});

test("empty rectangles add nothing to the others of their region", () => {
  const drawn = [10, 20, 256, 512];
  assert.deepEqual(newStream()(packet(frame([[1, 1, 0, 9], drawn, [1, 1, 9, 0]]))),
    packet(frame([drawn, drawn, drawn])));
});

test("the client draws other codecs, and a frame that would overtake those or its own start", () => {
  const canvas = newCanvas(1, 2);
  const filter = newStream({ canvas, decoder });
  for (const earlier of [BITMAP, packet(frame([EMPTY]), 0), FONT_MAP]) {
    const message = [...earlier, ...packet(RED_PIXEL)];
    assert.deepEqual(filter(message), message);
  }
  assert.equal(canvas.data[0], 0);
  assert.deepEqual(filter([...POINTER, ...packet(RED_PIXEL)]), POINTER);
  assert.ok(canvas.data[0] > 250);
});

test("the client gets the canvas and the headers before it draws again, and takes over the third time", () => {
  const canvas = newCanvas(1, 2);
  const filter = newStream({ canvas, decoder });
  for (let round = 0; round < 3; round++) {
    assert.deepEqual(filter(packet([...round === 0 ? SYNC : [], ...RED_PIXEL])), []);
    const [red, green, blue] = canvas.data;
    const picture = fastPath(4, [...words(6, 0, 0, 1, 2, 32, 0, 1, 2, 8, 0), 0, 0, 0, 0, blue, green, red, 255]);
    assert.deepEqual(filter(BITMAP, BITMAP), [...picture, ...BITMAP, ...BITMAP]);
  }
  assert.deepEqual(filter(packet(RED_PIXEL)), packet([...SYNC, ...RED_PIXEL]));
  assert.deepEqual(filter(packet(RED_PIXEL)), packet(RED_PIXEL));
});

test("what the decoder refuses is left to the client, with all later frames", () => {
  const messages = [packet([...RED_PIXEL, ...RED_PIXEL]), packet(RED_PIXEL)];
  assert.deepEqual(newStream({ canvas: newCanvas(1, 1), decoder })(...messages), messages.flat());
});

test("an update that never ends is refused", () => {
  for (const [length, count] of [[32_000, 1_100], [0, 33_000]]) {
    const fragment = Uint8Array.from(fastPath(0x34, Array(length).fill(0)));
    assert.throws(() => newStream()(...Array(count).fill(fragment)), /too large/);
  }
});

test("a malformed stream causes no other error than a refusal", () => {
  const valid = [...packet(RED_PIXEL), ...BITMAP, ...SOUND, ...packet([...SYNC, ...frame([EMPTY])])];
  let refused = 0;
  for (let round = 0; round < 3_000; round++) {
    try {
      newStream({ canvas: newCanvas(2, 2), decoder })(mutate(valid));
    } catch (error) {
      assert.match(String(error), /^RangeError: a (packet|bitmap)/);
      refused++;
    }
  }
  assert.ok(refused > 0);
});
