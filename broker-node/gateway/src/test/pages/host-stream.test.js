// What the RDP client gets of the host's bytes. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HostStream } from "./host-stream.js";

const words = (...values) => values.flatMap((value) => [value & 0xff, value >> 8]);
const block = (type, body) => [...words(type, 6 + body.length, 0), ...body];

// A Stream Surface Bits command with the start of a RemoteFX frame (MS-RDPBCGR 2.2.9.2.2, MS-RDPRFX 2.2.2.3).
function frame(rectangles, { header = 0x04, codec = 3 } = {}) {
  const data = [
    ...block(0xccc0, words(0xacca, 0xcacc, 0x100)),
    ...block(0xccc4, words(1, 0, 0, 1)),
    ...block(0xccc6, [1, 0, 1, ...words(rectangles.length, ...rectangles.flat(), 0xcac1, 1)]),
    ...block(0xccc7, Array(200).fill(0))];
  const command = [...words(6, 0, 0, 800, 600), 32, 0, 0, codec, ...words(800, 600, data.length, 0), ...data];
  return [0, ...words(0x8006 + command.length).reverse(), header, ...words(command.length), ...command];
}

const SOUND = [3, 0, 0, 5, 1];
const NO_SOUND = [3, 0, 0, 5, 0];
const EMPTY = [300, 200, 0, 0];
const FIRST_PIXEL = [0, 0, 1, 1];

function filter(...messages) {
  const stream = new HostStream({ take: (packet) => packet[4] === 1 });
  return messages.flatMap((message) => [...stream.filter(Uint8Array.from(message))]);
}

test("an empty region and sound do not reach the client, wherever a message ends", () => {
  const bytes = [...NO_SOUND, ...frame([EMPTY]), ...SOUND, ...frame([EMPTY], { header: 0x24 })];
  for (let cut = 0; cut <= bytes.length; cut++) {
    assert.deepEqual(filter(bytes.slice(0, cut), bytes.slice(cut)),
      [...NO_SOUND, ...frame([FIRST_PIXEL]), ...frame([FIRST_PIXEL], { header: 0x24 })]);
  }
});

test("the clipboard's Monitor Ready is noticed, and the dynamic channels of the logon window are not", () => {
  const onChannel = (data) => Uint8Array.of(
    3, 0, 0, 22 + data.length, 2, 0xf0, 0x80, 0x68, 0, 1, 3, 0xec, 0x70, 8 + data.length,
    ...words(data.length, 0, 3, 0), ...data);
  let noticed = 0;
  const stream = new HostStream({ take: () => false }, () => noticed++);
  stream.filter(onChannel(words(0x50, 2, 0, 0, 0, 0)));
  assert.equal(noticed, 0);
  stream.filter(onChannel(words(1, 0, 0, 0)));
  assert.equal(noticed, 1);
});

test("an empty region in the first tile draws no pixel of that tile", () => {
  assert.deepEqual(filter(frame([[5, 5, 0, 0]])), frame([[0x4000, 0x4000, 1, 1]]));
});

test("empty rectangles add nothing to the others of their region", () => {
  const drawn = [10, 20, 256, 512];
  assert.deepEqual(filter(frame([[1, 1, 0, 9], drawn, [1, 1, 9, 0]])), frame([drawn, drawn, drawn]));
});

test("later fragments, other updates, other codecs and malformed packets pass unchanged", () => {
  const others = [{ header: 0x34 }, { header: 0x14 }, { header: 0x01 }, { codec: 0 }];
  const emptyBlocks = frame([EMPTY]).fill(0, 28);
  for (const bytes of [...others.map((other) => frame([EMPTY], other)), frame([]), emptyBlocks, [0, 0, 0, 0]]) {
    assert.deepEqual(filter(bytes), bytes);
  }
});
