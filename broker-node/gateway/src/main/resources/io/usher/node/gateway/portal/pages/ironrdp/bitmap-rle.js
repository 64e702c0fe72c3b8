// The two run-length encodings of bitmaps, for padded-bitmaps.js. Malformed data cause a RangeError.

/** @typedef {import("../bytes.js").Reader} Reader */

// Orders of interleaved RLE, numbered as in the low four bits of their longest form (MS-RDPBCGR 2.2.9.1.1.3.1.2.4).
const [BACKGROUND_RUN, FOREGROUND_RUN, MASK, COLOR_RUN, COLOR_IMAGE] = [0, 1, 2, 3, 4];
const [SET_FOREGROUND_RUN, SET_FOREGROUND_MASK, DITHERED_RUN] = [6, 7, 8];
const [MASK_3, MASK_5, WHITE, BLACK] = [9, 10, 13, 14];
const WHITE_PIXEL = 0xffffff;

/**
 * Decodes one plane of a 32-bit bitmap (MS-RDPEGDI 3.1.9.2). Each row but the first differs from the one before it.
 * @type {(input: Reader, width: number, height: number) => Uint8Array}
 */
export function decodePlane(input, width, height) {
  const plane = new Uint8Array(width * height);
  for (let at = 0, rowEnd = width; at < plane.length; rowEnd += width) {
    for (let value = 0; at < rowEnd;) {
      const control = input.u8();
      const [high, low] = [control >> 4, control & 15];
      const [literals, repeats] = low === 1 || low === 2 ? [0, 16 * low + high] : [high, low];
      checkFits(at + literals + repeats, rowEnd);
      for (let index = 0; index < literals + repeats; index++, at++) {
        value = index < literals ? input.u8() : value;
        plane[at] = at < width ? value : plane[at - width] + (value >> 1 ^ -(value & 1));
      }
    }
  }
  return plane;
}

/**
 * Decodes a bitmap of up to 24 bits (MS-RDPBCGR 3.1.9).
 * @type {(input: Reader, width: number, height: number, pixelBytes: number) => Uint8Array}
 */
export function decodeInterleaved(input, width, height, pixelBytes) {
  const pixels = new Uint32Array(width * height);
  const readPixel = () => input.take(pixelBytes).reduceRight((pixel, byte) => pixel << 8 | byte);
  let foreground = WHITE_PIXEL;
  for (let at = 0, followsBackground = false; input.remaining > 0;) {
    const { order, length } = readOrder(input);
    checkFits(at + length, pixels.length);
    if (order === SET_FOREGROUND_RUN || order === SET_FOREGROUND_MASK) {
      foreground = readPixel();
    }
    const isInFirstRow = at < width;
    const mask = readMask(input, order, length, followsBackground);
    const colors = mask ? [] : readColors(order, length, readPixel);
    for (let index = 0; index < length; index++, at++) {
      const above = isInFirstRow ? 0 : pixels[at - width];
      pixels[at] = mask ? above ^ (mask[index >> 3] >> (index & 7) & 1) * foreground : colors[index % colors.length];
    }
    followsBackground = order === BACKGROUND_RUN && isInFirstRow === at < width;
  }
  return new Uint8Array(pixels.buffer).filter((_, at) => at % 4 < pixelBytes);
}

/**
 * Returns an order and its length in pixels.
 * @param {Reader} input
 */
function readOrder(input) {
  const header = input.u8();
  const isLite = header >= 0xc0;
  const shortOrder = isLite ? (header >> 4) - 0xc + SET_FOREGROUND_RUN : header >> 5;
  const order = header >= 0xf0 ? header & 15 : shortOrder;
  const range = isLite ? 16 : 32;
  if (order >= MASK_3) {
    return { order, length: order >= WHITE ? 1 : 8 };
  }
  if (header < 0xf0 && (order === MASK || order === SET_FOREGROUND_MASK)) {
    return { order, length: 8 * (header % range) || input.u8() + 1 };
  }
  const count = header >= 0xf0 ? input.u16() : header % range || input.u8() + range;
  return { order, length: order === DITHERED_RUN ? 2 * count : count };
}

/**
 * For an order that refers to the row above, returns a bit for each pixel that differs from it by the foreground.
 * @type {(input: Reader, order: number, length: number, followsBackground: boolean) => ArrayLike<number> | undefined}
 */
function readMask(input, order, length, followsBackground) {
  const bytes = Math.ceil(length / 8);
  switch (order) {
    // Two background runs in a row have a foreground pixel between them.
    case BACKGROUND_RUN: return new Uint8Array(bytes).fill(Number(followsBackground), 0, 1);
    case FOREGROUND_RUN: case SET_FOREGROUND_RUN: return new Uint8Array(bytes).fill(0xff);
    case MASK: case SET_FOREGROUND_MASK: return input.take(bytes);
    case MASK_3: return [3];
    case MASK_5: return [5];
    default: return undefined;
  }
}

/**
 * Returns the colors that any other order repeats.
 * @type {(order: number, length: number, readPixel: () => number) => number[]}
 */
function readColors(order, length, readPixel) {
  switch (order) {
    case COLOR_RUN: return [readPixel()];
    case DITHERED_RUN: return [readPixel(), readPixel()];
    case COLOR_IMAGE: return Array.from({ length }, readPixel);
    case WHITE: return [WHITE_PIXEL];
    case BLACK: return [0];
    default: throw new RangeError("a bitmap has an unknown order");
  }
}

/** @type {(end: number, limit: number) => void} */
function checkFits(end, limit) {
  if (end > limit) {
    throw new RangeError("a bitmap has too many pixels");
  }
}
