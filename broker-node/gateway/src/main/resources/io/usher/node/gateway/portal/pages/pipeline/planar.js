// The planar codec (MS-RDPEGDI 2.2.2.5.1), in which xrdp sends its own windows.
import { expect } from "../bytes.js";

/** @typedef {import("../bytes.js").Reader} Reader */

const COLOUR_LOSS_AND_SUBSAMPLING = 0x0f;
const HAS_RUNS = 0x10;
const NO_ALPHA = 0x20;
const [RED, GREEN, BLUE, ALPHA] = [0, 1, 2, 3];

/** @type {(input: Reader, size: import("./rectangles.js").Size) => ImageData} */
export function decodePlanar(input, { width, height }) {
  const flags = input.u8();
  expect((flags & COLOUR_LOSS_AND_SUBSAMPLING) === 0, "a planar bitmap without loss of colour");
  const pixels = new Uint8ClampedArray(4 * width * height).fill(255);
  for (const channel of [...flags & NO_ALPHA ? [] : [ALPHA], RED, GREEN, BLUE]) {
    const plane = flags & HAS_RUNS ? readRuns(input, width, height) : input.take(width * height);
    // A desktop is opaque.
    for (let at = 0; channel !== ALPHA && at < plane.length; at++) {
      pixels[4 * at + channel] = plane[at];
    }
  }
  return new ImageData(pixels, width);
}

/** @type {(input: Reader, width: number, height: number) => Uint8Array} */
function readRuns(input, width, height) {
  const plane = new Uint8Array(width * height);
  for (let start = 0; start < plane.length; start += width) {
    readLine(input, plane.subarray(start, start + width));
  }
  // Below the first line are differences to the value above, with their sign in the lowest bit.
  for (let at = width; at < plane.length; at++) {
    plane[at] = plane[at - width] + (plane[at] & 1 ? -(plane[at] + 1) / 2 : plane[at] / 2);
  }
  return plane;
}

/** @type {(input: Reader, line: Uint8Array) => void} */
function readLine(input, line) {
  for (let at = 0; at < line.length;) {
    const control = input.u8();
    const [high, low] = [control >> 4, control & 15];
    // Runs of one or two values would save nothing, so those numbers stand for longer ones.
    const [literals, repeats] = low === 1 || low === 2 ? [0, 16 * low + high] : [high, low];
    expect(at + literals + repeats <= line.length, "runs that fit the lines of a planar bitmap");
    line.set(input.take(literals), at);
    at += literals;
    line.fill(at > 0 ? line[at - 1] : 0, at, at += repeats);
  }
}
