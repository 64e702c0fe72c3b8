/*
 * Under a compositor, xrdp 0.10 sends RemoteFX frames whose region is a rectangle of 0 by 0 (MS-RDPRFX 2.2.2.3.3).
 * IronRDP 0.7.0 turns it into one that ends before it begins, and panics. This module can go when clipping_rectangles
 * in ironrdp-session's rfx.rs skips empty rectangles.
 */
import { littleEndian, twoBytes } from "./bytes.js";

/** Headers of a fast-path update: uncompressed surface commands, whole or as the first fragment. */
const SURFACE_COMMANDS = [0x04, 0x24];
const UPDATE_HEADER = 3;
const STREAM_SURFACE_BITS = 6;
const CODEC_ID = 13;
/** The id that the client gives the codec. */
const REMOTEFX = 3;
const COMMAND_HEADER = 22;

const BLOCK_HEADER = 6;
const REGION = 0xccc6;
const RECTANGLE_COUNT = 9;
const REGION_HEADER = 11;
const RECTANGLE = 8;
const TILE_SIDE = 64;
/** The client moves a point beyond the screen to its last pixel. */
const BEYOND_SCREEN = 0x4000;

/**
 * Replaces empty rectangles by ones that add nothing to the picture. Removing them would not do, because a region
 * without rectangles means the whole screen.
 * @param {Uint8Array} packet a whole fast-path packet, which is edited in place
 */
export function ignoreEmptyRegions(packet) {
  const rectangles = rectanglesOf(packet);
  const drawnAnyway = rectangles.find((rectangle) => !isEmpty(rectangle));
  for (const empty of rectangles.filter(isEmpty)) {
    empty.set(drawnAnyway ?? pixelInAnotherTile(empty));
  }
}

/** @param {Uint8Array} rectangle */
function isEmpty(rectangle) {
  return littleEndian(rectangle, 4) === 0 || littleEndian(rectangle, 6) === 0;
}

/**
 * The frame has only the tile around the rectangle, and what a tile holds outside the region is undefined.
 * @param {Uint8Array} rectangle
 */
function pixelInAnotherTile(rectangle) {
  const isInFirstTile = littleEndian(rectangle, 0) < TILE_SIDE && littleEndian(rectangle, 2) < TILE_SIDE;
  const corner = isInFirstTile ? BEYOND_SCREEN : 0;
  return [corner, corner, 1, 1].flatMap(twoBytes);
}

/**
 * Returns views of the region's rectangles. xrdp begins a packet for each frame, and only short blocks come before the
 * region.
 * @param {Uint8Array} packet
 */
function rectanglesOf(packet) {
  const update = packet.subarray(packet[1] & 0x80 ? 3 : 2);
  const command = update.subarray(UPDATE_HEADER);
  if (!SURFACE_COMMANDS.includes(update[0]) || command[0] !== STREAM_SURFACE_BITS || command[CODEC_ID] !== REMOTEFX) {
    return [];
  }
  let block = command.subarray(COMMAND_HEADER);
  while (block.length > 0 && littleEndian(block, 0) !== REGION) {
    block = block.subarray(Math.max(BLOCK_HEADER, littleEndian(block, 2)));
  }
  const list = block.subarray(REGION_HEADER);
  const length = Math.min(littleEndian(block, RECTANGLE_COUNT), Math.floor(list.length / RECTANGLE));
  return Array.from({ length }, (_, index) => list.subarray(index * RECTANGLE, (index + 1) * RECTANGLE));
}
