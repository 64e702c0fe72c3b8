/*
 * RDP fixes the colours of H.264 (MS-RDPEGFX 3.3.8.3.1), so hosts do not state them, and browsers guess wrong. Chromium
 * does so even if the decoder's configuration has them. This writes them into the stream (H.264 7.3.2.1.1 and E.1.1).
 */
import { join } from "../bytes.js";

const SEQUENCE_PARAMETERS = 7;
/** They are short, and come before the picture. */
const SEARCHED_BYTES = 256;
const [HIGH_PROFILE, OWN_ASPECT_RATIO] = [100, 255];
/** Present, of no particular format, in the full range, and described: BT.709's primaries, sRGB, BT.709's matrix. */
const SIGNAL_TYPE = `110111${bitsOf([1, 13, 1])}`;

/**
 * Returns a frame unchanged unless it has sequence parameters of a kind that hosts send, without colours.
 * @param {Uint8Array} frame
 */
export function withColours(frame) {
  const head = frame.subarray(0, SEARCHED_BYTES);
  const follows = (/** @type {number} */ at, /** @type {number} */ third) =>
    head[at] === 0 && head[at + 1] === 0 && head[at + 2] === third;
  const start = 4 + head.findIndex((_, at) => follows(at, 1) && (head[at + 3] & 31) === SEQUENCE_PARAMETERS);
  const end = head.findIndex((_, at) => at > start && (follows(at, 0) || follows(at, 1)));
  if (start < 4 || end < 0) {
    return frame;
  }
  // A 3 after two zeros only keeps them from looking like the start of a unit.
  const bits = addSignalType(bitsOf(head.filter((_, at) => at >= start && at < end && !follows(at - 2, 3))));
  return bits ? join([frame.subarray(0, start), escapedBytes(bits), frame.subarray(end)]) : frame;
}

/** @param {string} bits */
function addSignalType(bits) {
  let at = 0;
  const fixed = (/** @type {number} */ length) => parseInt(bits.slice(at, at += length), 2);
  const golomb = () => fixed(2 * (bits.indexOf("1", at) - at) + 1) - 1;
  const golombs = (/** @type {number} */ count) => Array.from({ length: count }, golomb);
  const profile = fixed(24) >> 16;
  golomb();
  // 4:2:0 in 8 bits, with neither bypass nor scaling lists.
  if (profile > HIGH_PROFILE || profile === HIGH_PROFILE && fixed(7) !== 0b0101100) {
    return undefined;
  }
  const [, pictureOrder] = golombs(2);
  golombs(pictureOrder === 0 ? 2 : 1);
  fixed(1);
  golombs(2);
  const isInterlaced = fixed(2) < 2;
  golombs(fixed(1) ? 4 : 0);
  if (pictureOrder === 1 || isInterlaced) {
    return undefined;
  }
  if (!fixed(1)) {
    return `${bits.slice(0, at - 1)}100${SIGNAL_TYPE}000000${bits.slice(at)}`;
  }
  if (fixed(1) && fixed(8) === OWN_ASPECT_RATIO) {
    fixed(32);
  }
  // The overscan.
  if (fixed(1)) {
    fixed(1);
  }
  return bits[at] === "0" ? bits.slice(0, at) + SIGNAL_TYPE + bits.slice(at + 1) : undefined;
}

/** @param {Iterable<number>} bytes */
function bitsOf(bytes) {
  return Array.from(bytes, (byte) => byte.toString(2).padStart(8, "0")).join("");
}

/** @param {string} bits whose last 1 marks their end */
function escapedBytes(bits) {
  /** @type {number[]} */
  const bytes = [];
  for (let at = 0; bits.includes("1", at); at += 8) {
    const byte = parseInt(bits.slice(at, at + 8).padEnd(8, "0"), 2);
    bytes.push(...byte <= 3 && bytes.at(-1) === 0 && bytes.at(-2) === 0 ? [3, byte] : [byte]);
  }
  return bytes;
}
