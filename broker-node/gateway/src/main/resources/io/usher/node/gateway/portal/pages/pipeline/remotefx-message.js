// Reads the blocks of a RemoteFX message (MS-RDPRFX 2.2.2). A malformed one causes a RangeError.
import { Reader, expect } from "../bytes.js";
import { readCornerAndSize, readRectangles } from "./rectangles.js";

/**
 * @typedef {object} Tile
 * @property {number} x
 * @property {number} y
 * @property {{ data: Uint8Array, quantization: Uint8Array }[]} components
 * @property {boolean} isDifference whether it adds to the coefficients of the previous tile in its place
 */
/**
 * @typedef {object} Frame
 * @property {import("./rectangles.js").Rectangle[]} region what a tile holds outside it is undefined
 * @property {Tile[]} tiles
 * @property {boolean} isRlgr3
 * @property {boolean} isExtrapolated whether it uses the second wavelet of the progressive codec
 */

export const TILE_SIDE = 64;
export const QUANTIZATION_BYTES = 5;

const BLOCK_HEADER = 6;
const FRAME_BEGIN = 0xccc4;
const REGION = 0xccc6;
const TILE_SET = 0xccc7;
const TILE = 0xcac3;
const RECTANGLE_BYTES = 8;
const RLGR1 = 1;
const RLGR3 = 4;
const DIFFERENCE = 1;

/** RDP's largest screen, 8192 by 8192 pixels. */
const MAX_TILES = 128 * 128;
/** What a region without rectangles means. */
const WHOLE_SCREEN = [{ x: 0, y: 0, width: 0xffff, height: 0xffff }];

/**
 * Returns the blocks before the first frame.
 * @param {Uint8Array} message
 */
export function headersOf(message) {
  let length = 0;
  for (const { type, body } of blocks(new Reader(message))) {
    if (type === FRAME_BEGIN) {
      break;
    }
    length += BLOCK_HEADER + body.remaining;
  }
  return message.subarray(0, length);
}

/** @param {Reader} input */
export function* blocks(input) {
  while (input.remaining > 0) {
    yield { type: input.u16(), body: new Reader(input.take(input.u32() - BLOCK_HEADER)) };
  }
}

/**
 * Yields views of the rectangles of each region.
 * @param {Uint8Array} message
 */
export function* regions(message) {
  for (const { type, body } of blocks(new Reader(message))) {
    if (type === REGION) {
      yield Array.from({ length: body.skip(3).u16() }, () => body.take(RECTANGLE_BYTES));
    }
  }
}

/**
 * Reads a message that has one frame.
 * @param {Uint8Array} message
 * @returns {Frame}
 */
export function readFrame(message) {
  const [, region, tileSet, , surplus] = blocks(new Reader(message));
  expect(region?.type === REGION && tileSet?.type === TILE_SET && !surplus, "one region and its tiles in a frame");
  const rectangles = readRectangles(region.body, region.body.skip(3).u16(), readCornerAndSize);
  return { region: rectangles.length > 0 ? rectangles : WHOLE_SCREEN, ...readTileSet(tileSet.body) };
}

/** @param {Reader} body */
function readTileSet(body) {
  const entropy = body.skip(6).u16() >> 10 & 15;
  const [tableLength, side, count] = [body.u8(), body.u8(), body.u16()];
  expect(entropy === RLGR1 || entropy === RLGR3, "RLGR1 or RLGR3");
  expect(side === TILE_SIDE, `tiles of ${TILE_SIDE} pixels`);
  body.skip(4);
  const table = Array.from({ length: tableLength }, () => body.take(QUANTIZATION_BYTES));
  return { isRlgr3: entropy === RLGR3, isExtrapolated: false, tiles: readTiles(body, count, table, TILE) };
}

/**
 * @param {Reader} body
 * @param {number} count
 * @param {Uint8Array[]} table of quantization values
 * @param {number} type of the blocks. The simple tile of the progressive codec has two more fields than the classic one
 */
export function readTiles(body, count, table, type) {
  expect(count <= MAX_TILES, `at most ${MAX_TILES} tiles`);
  return Array.from({ length: count }, () => {
    const [block] = blocks(body);
    expect(block?.type === type, "a tile in a single pass");
    return readTile(block.body, table, type !== TILE);
  });
}

/** @type {(body: Reader, table: Uint8Array[], isProgressive: boolean) => Tile} */
function readTile(body, table, isProgressive) {
  const indexes = body.take(3);
  expect(indexes.every((index) => index < table.length), "quantization values from the table");
  const [x, y] = [TILE_SIDE * body.u16(), TILE_SIDE * body.u16()];
  const isDifference = isProgressive && (body.u8() & DIFFERENCE) !== 0;
  const lengths = [body.u16(), body.u16(), body.u16()];
  body.skip(isProgressive ? 2 : 0);
  const components = lengths.map((length, at) => ({ data: body.take(length), quantization: table[indexes[at]] }));
  return { x, y, components, isDifference };
}
