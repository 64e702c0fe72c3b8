/*
 * Crops bitmaps that are wider than their rectangle (MS-RDPBCGR 2.2.9.1.1.3.1.2.2). Hosts pad rows to four pixels.
 *
 * Defect: IronRDP takes the width of the rectangle for that of the rows, which shears the picture.
 * It also drops a bitmap of up to 24 bits that has a foreground run in its last bytes, so those are all decoded here.
 * Remove, with bitmap-rle.js, when a release has IronRDP's pull request 1486, and its rle.rs takes such a run.
 */
import { decodeInterleaved, decodePlane } from "./bitmap-rle.js";
import { Reader, join, twoBytes } from "../bytes.js";
import { MAX_UPDATE_BYTES } from "./packets.js";

const COMPRESSED = 0x0001;
const NO_COMPRESSION_HEADER = 0x0400;
const COMPRESSION_HEADER = 8;
/** A bitmap has its length in 16 bits, and planar data take two bytes more than their pixels. */
const MAX_PIXEL_BYTES = 0xffff - 2;

// The header of planar data: MS-RDPEGDI 2.2.2.5.1.
const CHROMA_SUBSAMPLING = 0x08;
const RLE = 0x10;
const NO_ALPHA = 0x20;

/**
 * @param {Uint8Array} update the data of a bitmap update
 * @throws {RangeError} if they are malformed
 */
export function cropBitmaps(update) {
  const input = new Reader(update);
  const parts = [update.subarray(0, 4)];
  for (let left = input.skip(2).u16(), length = 0; left > 0; left--) {
    const start = input.position;
    const bitmap = cropNext(input) ?? update.subarray(start, input.position);
    parts.push(bitmap);
    length += bitmap.length;
    if (length > MAX_UPDATE_BYTES) {
      throw new RangeError("an update is too large");
    }
  }
  return join(parts);
}

/**
 * Reads a bitmap, and returns its replacement, if any.
 * @param {Reader} input
 */
function cropNext(input) {
  const [left, top, right, bottom, width, height, depth, flags] = Array.from({ length: 8 }, () => input.u16());
  const data = new Reader(input.take(input.u16()));
  const visible = right - left + 1;
  const pixelBytes = Math.ceil(depth / 8);
  const rowBytes = width * pixelBytes;
  const needsHelp = flags & COMPRESSED && depth < 32 ? visible <= width : visible < width;
  if (!needsHelp || visible <= 0 || depth === 0 || aligned(rowBytes) * height > MAX_PIXEL_BYTES) {
    return undefined;
  }
  /** @type {(newFlags: number, pixels: Uint8Array) => Uint8Array} */
  const cropped = (newFlags, pixels) =>
    join([[left, top, right, bottom, visible, height, depth, newFlags, pixels.length].flatMap(twoBytes), pixels]);
  const keptBytes = aligned(visible * pixelBytes);
  if (!(flags & COMPRESSED)) {
    return cropped(0, cropRows(data.take(aligned(rowBytes) * height), height, keptBytes));
  }
  data.skip(flags & NO_COMPRESSION_HEADER ? 0 : COMPRESSION_HEADER);
  return depth === 32
    ? cropped(COMPRESSED | NO_COMPRESSION_HEADER, cropPlanes(data, width, height, visible))
    : cropped(0, cropRows(decodeInterleaved(data, width, height, pixelBytes), height, keptBytes));
}

/**
 * Returns planar data without run-length encoding, and leaves their color space to the client.
 * @type {(data: Reader, width: number, height: number, visible: number) => Uint8Array}
 */
function cropPlanes(data, width, height, visible) {
  const format = data.u8();
  const chromaStep = format & CHROMA_SUBSAMPLING ? 2 : 1;
  const planes = [...format & NO_ALPHA ? [] : [1], 1, chromaStep, chromaStep].map((step) => {
    const [columns, rows, kept] = [width, height, visible].map((side) => Math.ceil(side / step));
    return cropRows(format & RLE ? decodePlane(data, columns, rows) : data.take(columns * rows), rows, kept);
  });
  const padding = [0];
  return join([[format & ~RLE], ...planes, padding]);
}

/** @type {(bytes: Uint8Array, rows: number, keptBytes: number) => Uint8Array} */
function cropRows(bytes, rows, keptBytes) {
  const cropped = new Uint8Array(rows * keptBytes);
  for (let row = 0, start = 0; row < rows; row++, start += bytes.length / rows) {
    cropped.set(bytes.subarray(start, start + keptBytes), row * keptBytes);
  }
  return cropped;
}

/** @param {number} rowBytes */
function aligned(rowBytes) {
  return 4 * Math.ceil(rowBytes / 4);
}
