/*
 * Under a compositor, xrdp 0.10 sends RemoteFX frames whose region is a rectangle of 0 by 0 (MS-RDPRFX 2.2.2.3.3).
 *
 * Defect: IronRDP turns it into one that ends before it begins, and panics.
 * Remove when clipping_rectangles in ironrdp-session's rfx.rs skips empty rectangles.
 */
import { Reader, twoBytes } from "../bytes.js";
import { readCornerAndSize } from "../pipeline/rectangles.js";
import { TILE_SIDE, regions } from "../pipeline/remotefx-message.js";

/** The client moves a point beyond the screen to its last pixel. */
const BEYOND_SCREEN = 0x4000;

/**
 * Replaces empty rectangles by ones that add nothing to the picture. Removing them would not do, because a region
 * without rectangles means the whole screen.
 * @param {Uint8Array} message of RemoteFX, which is edited in place
 */
export function ignoreEmptyRegions(message) {
  for (const rectangles of regions(message)) {
    const drawnAnyway = rectangles.find((rectangle) => !isEmpty(rectangle));
    for (const empty of rectangles.filter(isEmpty)) {
      empty.set(drawnAnyway ?? pixelInAnotherTile(empty));
    }
  }
}

/** @param {Uint8Array} rectangle */
function isEmpty(rectangle) {
  const { width, height } = readCornerAndSize(new Reader(rectangle));
  return width === 0 || height === 0;
}

/**
 * The frame has only the tile around the rectangle, and what a tile holds outside the region is undefined.
 * @param {Uint8Array} rectangle
 */
function pixelInAnotherTile(rectangle) {
  const { x, y } = readCornerAndSize(new Reader(rectangle));
  const corner = x < TILE_SIDE && y < TILE_SIDE ? BEYOND_SCREEN : 0;
  return [corner, corner, 1, 1].flatMap(twoBytes);
}
