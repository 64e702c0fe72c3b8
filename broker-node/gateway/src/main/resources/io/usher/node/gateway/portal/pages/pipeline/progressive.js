// Reads progressive RemoteFX (MS-RDPEGFX 2.2.4.2). Linux hosts send each tile in a single pass.
import { expect } from "../bytes.js";
import { readCornerAndSize, readRectangles } from "./rectangles.js";
import { QUANTIZATION_BYTES, TILE_SIDE, blocks, readTiles } from "./remotefx-message.js";

/** @typedef {import("../bytes.js").Reader} Reader */
/** @typedef {import("./remotefx-message.js").Frame} Frame */

const REGION = 0xccc4;
const SIMPLE_TILE = 0xccc5;
const PASS_QUANTIZATION_BYTES = 16;
const REDUCE_EXTRAPOLATE = 1;
/** The bands HL and LH have changed places since the classic codec. */
const CLASSIC_ORDER = [0, 2, 1, 3, 5, 4, 6, 8, 7, 9];

/**
 * Yields each region with its tiles. The other blocks tell a decoder of simple tiles nothing.
 * @param {Reader} input
 */
export function* progressiveFrames(input) {
  for (const { type, body } of blocks(input)) {
    if (type === REGION) {
      yield readRegion(body);
    }
  }
}

/** @type {(body: Reader) => Frame} */
function readRegion(body) {
  expect(body.u8() === TILE_SIDE, `tiles of ${TILE_SIDE} pixels`);
  const [rectangleCount, tableLength, passes, flags, count] = [body.u16(), body.u8(), body.u8(), body.u8(), body.u16()];
  const region = readRectangles(body.skip(4), rectangleCount, readCornerAndSize);
  const table = Array.from({ length: tableLength }, () => inClassicOrder(body.take(QUANTIZATION_BYTES)));
  const tiles = readTiles(body.skip(PASS_QUANTIZATION_BYTES * passes), count, table, SIMPLE_TILE);
  return { region, tiles, isRlgr3: false, isExtrapolated: (flags & REDUCE_EXTRAPOLATE) !== 0 };
}

/** @param {Uint8Array} quantization a factor in each four bits */
function inClassicOrder(quantization) {
  const factors = CLASSIC_ORDER.map((from) => quantization[from >> 1] >> 4 * (from & 1) & 15);
  return quantization.map((_, at) => factors[2 * at] | factors[2 * at + 1] << 4);
}
