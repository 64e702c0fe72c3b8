// The RemoteFX decoder. Stories compare it with the screens of real hosts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readFrame } from "./pipeline/remotefx-message.js";
import { NOISE, PICTURES, assertShows, decoder, frame, instance, mutate, newCanvas, random } from "./rdp-fixtures.js";
import { encodeTile } from "./remotefx-encoder.js";

function draw(message, canvas = newCanvas(64, 64), origin = { x: 0, y: 0 }) {
  decoder.draw(readFrame(Uint8Array.from(message)), origin, canvas);
  return canvas;
}

for (const [name, picture] of Object.entries(PICTURES)) {
  test(`${name} is decoded from RLGR1 and RLGR3 alike`, () => {
    const [one, three] = [false, true].map((isRlgr3) =>
      draw(frame([], [encodeTile(picture, 0, 0, { isRlgr3 })], { isRlgr3 })));
    assertShows(one, picture);
    assert.deepEqual(three.data, one.data);
  });
}

test("each band of each component has its own quantization", () => {
  for (let coarse = 0; coarse < 30; coarse++) {
    const all = Array(30).fill(6).fill(8, coarse, coarse + 1);
    const table = Array.from({ length: 15 }, (_, at) => all[2 * at] | all[2 * at + 1] << 4);
    const tile = encodeTile(PICTURES.noise, 0, 0, { factors: [0, 10, 20].map((at) => all.slice(at, at + 10)) });
    assertShows(draw(frame([], [tile], { table })), PICTURES.noise, 26);
  }
});

test("only what is both in a tile and in the region is drawn, from the frame's origin", () => {
  const places = [...Array.from({ length: 18 }, (_, column) => [column, 0]), [3, 1], [1, 1]];
  const region = [[10, 50, 1100, 30], [70, 0, 1, 1], [200, 100, 0, 0]];
  const picture = (x, y) => [x / 5, y, x % 200];
  const isDrawn = (x, y) => places.some(([column, row]) => x >> 6 === column && y >> 6 === row) &&
    region.some(([left, top, width, height]) => x >= left && x < left + width && y >= top && y < top + height);
  const message = frame(region, places.map((place) => encodeTile(picture, ...place)));
  assertShows(draw(message, newCanvas(1200, 130), { x: 7, y: 2 }),
    (x, y) => isDrawn(x - 7, y - 2) ? picture(x - 7, y - 2) : undefined);
});

test("a malformed frame is refused or drawn, and leaves the decoder intact", () => {
  const valid = [false, true].map((isRlgr3) => Uint8Array.from(frame([[0, 0, 64, 64]],
    [PICTURES.gradient, PICTURES.noise].map((picture) => encodeTile(picture, 0, 0, { isRlgr3 })), { isRlgr3 })));
  const before = draw(valid[0]);
  let refused = 0;
  for (let round = 0; round < 2_000; round++) {
    const canvas = newCanvas(64, 64);
    try {
      draw(mutate(valid[round % 2]), canvas);
    } catch (error) {
      assert.match(String(error), /^RangeError: (expected|a packet)/);
      assert.ok(!canvas.data.includes(255));
      refused++;
    }
  }
  assert.ok(refused > 200 && refused < 1_800, `${refused} were refused`);
  assert.deepEqual(draw(valid[0]).data, before.data);
});

test("no component writes outside its own memory, which cannot grow", () => {
  const { memory, decodeComponent, INPUT } = instance.exports;
  const bytes = new Uint8Array(memory.buffer);
  // Behind the first component come the two others, an earlier tile and the strip.
  const others = bytes.subarray(instance.exports.PLANES.value + 8192).fill(0x5a);
  for (let round = 0; round < 512; round++) {
    bytes.fill(round >> 1, INPUT.value, INPUT.value + 0xffff).set(NOISE[round], INPUT.value);
    decodeComponent(0, round < 2 || round > 509 ? 0xffff : random(0x10000), round & 1, round & 2);
  }
  assert.ok(others.every((byte) => byte === 0x5a));
  assert.throws(() => memory.grow(1), RangeError);
});
