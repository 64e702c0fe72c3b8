// The planar codec (MS-RDPEGDI 2.2.2.5.1), in which xrdp sends its own windows.
import { expect } from "../bytes.js";

/** @typedef {import("../bytes.js").Reader} Reader */

const COLOUR_LOSS_AND_SUBSAMPLING = 0x0f;
const HAS_RUNS = 0x10;
const NO_ALPHA = 0x20;
const OPAQUE = 0xff000000;

/** @type {(input: Reader, size: import("./rectangles.js").Size) => ImageData} */
export function decodePlanar(input, { width, height }) {
  const flags = input.u8();
  expect((flags & COLOUR_LOSS_AND_SUBSAMPLING) === 0, "a planar bitmap without loss of colour");
  const readPlane = () => flags & HAS_RUNS ? readRuns(input, width, height) : input.take(width * height);
  // A desktop is opaque, so it has no use for the first of four planes.
  const [red, green, blue] = Array.from({ length: flags & NO_ALPHA ? 3 : 4 }, readPlane).slice(-3);
  const pixels = new Int32Array(width * height);
  for (let at = 0; at < pixels.length; at++) {
    pixels[at] = OPAQUE | blue[at] << 16 | green[at] << 8 | red[at];
  }
  return new ImageData(new Uint8ClampedArray(pixels.buffer), width);
}

/** @type {(input: Reader, width: number, height: number) => Uint8Array} */
function readRuns(input, width, height) {
  const plane = new Uint8Array(width * height);
  addLine(input, plane, 0, width);
  for (let start = width; start < plane.length; start += width) {
    addLine(input, plane.copyWithin(start, start - width, start), start, start + width);
  }
  return plane;
}

/** @type {(input: Reader, plane: Uint8Array, start: number, end: number) => void} */
function addLine(input, plane, start, end) {
  for (let at = start, value = 0; at < end;) {
    const control = input.u8();
    // Runs of one or two values would save nothing, so those numbers stand for longer ones.
    const isLong = (control & 15) === 1 || (control & 15) === 2;
    const literals = isLong ? 0 : control >> 4;
    const next = at + (isLong ? 16 * (control & 15) : control & 15) + (control >> 4);
    expect(next <= end, "runs that fit the lines of a planar bitmap");
    for (let left = literals; left > 0; left--) {
      value = input.u8();
      // Below the first line are differences to the value above, with their sign in the lowest bit.
      value = start === 0 ? value : value >> 1 ^ -(value & 1);
      plane[at++] += value;
    }
    while (value !== 0 && at < next) {
      plane[at++] += value;
    }
    at = next;
  }
}
