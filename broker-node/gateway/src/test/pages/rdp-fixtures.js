// What the tests of the host's stream share: packets built from the specifications, a canvas, and random numbers.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { HostStream } from "./ironrdp/host-stream.js";
import { RemoteFxDecoder } from "./pipeline/remotefx.js";

let state = Number(process.env.SEED ?? 1);
console.log(`SEED=${state}`);

export function random(limit) {
  state = Math.imul(state, 1664525) + 1013904223 >>> 0;
  return Math.floor(state / 2 ** 32 * limit);
}

// Changes a few bytes, often to an extreme, and often in the headers.
export function mutate(bytes) {
  const mutated = Uint8Array.from(bytes);
  for (let left = 1 + random(4); left > 0; left--) {
    const at = random(random(2) ? bytes.length : Math.min(bytes.length, 120));
    mutated.fill([0, 0xff, random(256)][random(3)], at, at + 1 + random(random(8) ? 2 : 300));
  }
  return mutated;
}

export const NOISE = Array.from({ length: 4099 }, () => [random(256), random(256), random(256)]);
export const PICTURES = {
  noise: (x, y) => NOISE[(64 * y + x) % NOISE.length],
  "black and white": (x, y) => Array(3).fill(255 * (NOISE[64 * y + x][0] & 1)),
  gradient: (x, y) => [4 * x, 4 * y, 255 - x - y],
  "one dot": (x, y) => x === 63 && y === 63 ? [255, 0, 0] : [0, 0, 255]
};

// A pixel without a color must not have been drawn.
export function assertShows({ width, data }, colorAt, tolerance = 16) {
  for (let at = 0; at < data.length / 4; at++) {
    const [x, y] = [at % width, Math.floor(at / width)];
    const [expected, found] = [colorAt(x, y)?.concat(255) ?? [0, 0, 0, 0], data.subarray(4 * at, 4 * at + 4)];
    if (expected.some((value, channel) => Math.abs(value - found[channel]) > tolerance)) {
      assert.fail(`expected ${expected} at ${x}, ${y}, found ${found}`);
    }
  }
}

export const words = (...values) => values.flatMap((value) => [value & 0xff, value >> 8 & 0xff]);
export const long = (value) => words(value, value >> 16);
export const block = (type, body) => [...words(type), ...long(6 + body.length), ...body];
export const SYNC = block(0xccc0, words(0xacca, 0xcacc, 0x100));

// MS-RDPRFX 2.2.2.3. Each component has its own entry in the table.
export function frame(rectangles, tiles = [], { table = Array(15).fill(0x66), isRlgr3 = true } = {}) {
  const data = tiles.flatMap(({ column, row, components }) =>
    block(0xcac3, [0, 1, 2, ...words(column, row, ...components.map(({ length }) => length)), ...components.flat()]));
  return [
    ...block(0xccc4, words(1, 0, 0, 1)),
    ...block(0xccc6, [1, 0, 1, ...words(rectangles.length, ...rectangles.flat(), 0xcac1, 1)]),
    ...block(0xccc7, [...words(1, 0xcac2, 0, isRlgr3 ? 0x5051 : 0x4451), 3, 64, ...words(tiles.length),
      ...long(data.length), ...table, ...data]),
    ...block(0xccc5, [1, 0])];
}

// MS-RDPBCGR 2.2.9.2.2, 2.2.9.2.3 and 2.2.9.1.2.
export const surfaceBits = (data, codec = 3) =>
  [...words(6, 0, 0, 800, 600), 32, 0, 0, codec, ...words(800, 600), ...long(data.length), ...data];
export const frameMarker = (action, id) => [...words(4, action), ...long(id)];
export const fastPath = (header, data) =>
  [0, ...words(0x8006 + data.length).reverse(), header, ...words(data.length), ...data];
export const onChannel = (channel, data) => [3, 0, ...words(15 + data.length).reverse(), 2, 0xf0, 0x80, 0x68, 0, 1,
  ...words(channel).reverse(), 0x70, ...words(0x8000 + data.length).reverse(), ...data];

globalThis.ImageData = class {
  constructor(data, width) {
    Object.assign(this, { data, width, height: data.length / 4 / width });
  }
};

// Its own context, too.
export function newCanvas(width, height) {
  const data = new Uint8Array(4 * width * height);
  const canvas = { width, height, data, getContext: () => canvas, getImageData: () => canvas };
  canvas.putImageData = (image, x, y, ...[left = 0, top = 0, columns = image.width, rows = image.height]) => {
    const bytes = 4 * Math.min(columns, width - x - left);
    for (let row = top; row < top + rows && y + row < height && bytes > 0; row++) {
      const start = 4 * (row * image.width + left);
      data.set(image.data.subarray(start, start + bytes), 4 * ((y + row) * width + x + left));
    }
  };
  return canvas;
}

export const { instance } = await WebAssembly.instantiate(readFileSync("rdp/remotefx.wasm"));
export const decoder = new RemoteFxDecoder(instance);

// Returns a function that takes messages of the host, and returns what the client gets.
export function newStream(outputs = {}) {
  const stream = new HostStream({ send() {}, play() {}, onClipboardReady() {}, ...outputs });
  return (...messages) =>
    messages.flatMap((message) => stream.filter(Uint8Array.from(message)).flatMap((packet) => [...packet]));
}
