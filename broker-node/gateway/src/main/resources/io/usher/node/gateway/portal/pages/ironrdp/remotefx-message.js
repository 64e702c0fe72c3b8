// Reads the blocks of a RemoteFX message (MS-RDPRFX 2.2.2). A malformed one causes a RangeError.
import { Reader } from "./bytes.js";

/** @typedef {{ x: number, y: number, width: number, height: number }} Rectangle */
/** @typedef {{ x: number, y: number, components: { data: Uint8Array, quantization: Uint8Array }[] }} Tile */
/** @typedef {{ region: Rectangle[], isRlgr3: boolean, tiles: Tile[] }} Frame */

export const TILE_SIDE = 64;

const BLOCK_HEADER = 6;
const FRAME_BEGIN = 0xccc4;
const REGION = 0xccc6;
const TILE_SET = 0xccc7;
const TILE = 0xcac3;
const RECTANGLE_BYTES = 8;
const QUANTIZATION_BYTES = 5;
const RLGR1 = 1;
const RLGR3 = 4;

/** RDP's largest screen, 8192 by 8192 pixels. */
const MAX_TILES = 128 * 128;
/** Each rectangle is compared with each row of tiles. */
const MAX_RECTANGLES = 4096;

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
function* blocks(input) {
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
      yield readRegion(body);
    }
  }
}

/** @param {Reader} body */
function readRegion(body) {
  return Array.from({ length: body.skip(3).u16() }, () => body.take(RECTANGLE_BYTES));
}

/**
 * @param {Uint8Array} bytes
 * @returns {Rectangle}
 */
export function readRectangle(bytes) {
  const input = new Reader(bytes);
  return { x: input.u16(), y: input.u16(), width: input.u16(), height: input.u16() };
}

/**
 * Reads a message that has one frame.
 * @param {Uint8Array} message
 * @returns {Frame}
 */
export function readFrame(message) {
  const [, region, tileSet, , surplus] = blocks(new Reader(message));
  check(region?.type === REGION && tileSet?.type === TILE_SET && !surplus, "one region and its tiles");
  const rectangles = readRegion(region.body);
  check(rectangles.length <= MAX_RECTANGLES, `at most ${MAX_RECTANGLES} rectangles`);
  return { region: rectangles.map(readRectangle), ...readTileSet(tileSet.body) };
}

/** @param {Reader} body */
function readTileSet(body) {
  const entropy = body.skip(6).u16() >> 10 & 15;
  const [tableLength, side, count] = [body.u8(), body.u8(), body.u16()];
  check(entropy === RLGR1 || entropy === RLGR3, "RLGR1 or RLGR3");
  check(side === TILE_SIDE && count <= MAX_TILES, `at most ${MAX_TILES} tiles of ${TILE_SIDE} pixels`);
  body.skip(4);
  const table = Array.from({ length: tableLength }, () => body.take(QUANTIZATION_BYTES));
  const tiles = Array.from({ length: count }, () => {
    const [block] = blocks(body);
    check(block?.type === TILE, "a tile");
    return readTile(block.body, table);
  });
  return { isRlgr3: entropy === RLGR3, tiles };
}

/** @type {(body: Reader, table: Uint8Array[]) => Tile} */
function readTile(body, table) {
  const indexes = body.take(3);
  check(indexes.every((index) => index < table.length), "quantization values from the table");
  const [x, y] = [TILE_SIDE * body.u16(), TILE_SIDE * body.u16()];
  const components = [body.u16(), body.u16(), body.u16()]
    .map((length, at) => ({ data: body.take(length), quantization: table[indexes[at]] }));
  return { x, y, components };
}

/** @type {(holds: boolean, expected: string) => void} */
function check(holds, expected) {
  if (!holds) {
    throw new RangeError(`expected ${expected} in a RemoteFX frame`);
  }
}
