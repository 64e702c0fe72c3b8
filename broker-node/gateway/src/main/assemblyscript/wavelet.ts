// Dequantization and the inverse wavelet transform (MS-RDPRFX 3.1.8.2.2 to 3.1.8.2.4), eight samples at a time.
import { COEFFICIENTS } from "./entropy";

const VECTOR = 16;

/** A TS_RFX_CODEC_QUANT: four bits each for LL3, and for LH, HL and HH of levels 3, 2 and 1. */
export const QUANTIZATION = memory.data(8, 8);
/** The low rows and then the high rows of a level, between its two passes. */
const ROWS = memory.data(2 * COEFFICIENTS, VECTOR);

function evenSamples(low: v128, previousHigh: v128, high: v128): v128 {
  return i16x8.sub(low, i16x8.shr_s(i16x8.add(i16x8.add(previousHigh, high), i16x8.splat(1)), 1));
}

function oddSamples(high: v128, even: v128, nextEven: v128): v128 {
  return i16x8.add(i16x8.add(high, high), i16x8.shr_s(i16x8.add(even, nextEven), 1));
}

/** Combines a row of a low band and one of a high band into a row of twice the length. Both ends are mirrored. */
function restoreRow(lows: usize, highs: usize, rowBytes: i32, output: usize): void {
  let high = v128.load(highs);
  let even = evenSamples(v128.load(lows), v128.shuffle<i16>(high, high, 0, 0, 1, 2, 3, 4, 5, 6), high);
  for (let next = VECTOR; next <= rowBytes; next += VECTOR, output += 2 * VECTOR) {
    let nextHigh = high;
    let nextEven = i16x8.splat(i16x8.extract_lane_s(even, 7));
    if (next < rowBytes) {
      nextHigh = v128.load(highs + next);
      nextEven = evenSamples(v128.load(lows + next), v128.load(highs + next - 2), nextHigh);
    }
    const odd = oddSamples(high, even, v128.shuffle<i16>(even, nextEven, 1, 2, 3, 4, 5, 6, 7, 8));
    v128.store(output, v128.shuffle<i16>(even, odd, 0, 8, 1, 9, 2, 10, 3, 11));
    v128.store(output + VECTOR, v128.shuffle<i16>(even, odd, 4, 12, 5, 13, 6, 14, 7, 15));
    high = nextHigh;
    even = nextEven;
  }
}

/** Does the same for eight columns of ROWS, which has "side" low rows. */
function restoreColumns(lows: usize, side: i32, output: usize): void {
  const rowBytes = 4 * side;
  const highs = lows + side * rowBytes;
  let high = v128.load(highs);
  let even = evenSamples(v128.load(lows), high, high);
  for (let next = 1; next <= side; next++, output += 2 * rowBytes) {
    let nextHigh = high;
    let nextEven = even;
    if (next < side) {
      nextHigh = v128.load(highs + next * rowBytes);
      nextEven = evenSamples(v128.load(lows + next * rowBytes), high, nextHigh);
    }
    v128.store(output, even);
    v128.store(output + rowBytes, oddSamples(high, even, nextEven));
    high = nextHigh;
    even = nextEven;
  }
}

/** A factor of 6 means no quantization. The result has five binary places. */
function dequantize(band: usize, bandBytes: i32, factorIndex: i32): void {
  const shift = i32((load<u64>(QUANTIZATION) >> (4 * factorIndex)) & 15) - 1;
  for (let at = 0; at < bandBytes; at += VECTOR) {
    v128.store(band + at, i16x8.shl(v128.load(band + at), shift));
  }
}

/** Replaces the last four bands, HL, LH, HH and LL, by the LL band of the next level. */
function restoreLevel(end: usize, side: i32, firstFactor: i32): void {
  const rowBytes = 2 * side;
  const bandBytes = side * rowBytes;
  const ll = end - bandBytes;
  const hh = ll - bandBytes;
  const lh = hh - bandBytes;
  const hl = lh - bandBytes;
  dequantize(lh, bandBytes, firstFactor);
  dequantize(hl, bandBytes, firstFactor + 1);
  dequantize(hh, bandBytes, firstFactor + 2);
  for (let at = 0; at < bandBytes; at += rowBytes) {
    restoreRow(ll + at, hl + at, rowBytes, ROWS + 2 * at);
    restoreRow(lh + at, hh + at, rowBytes, ROWS + 2 * (bandBytes + at));
  }
  for (let at = 0; at < 2 * rowBytes; at += VECTOR) {
    restoreColumns(ROWS + at, side, hl + at);
  }
}

/** Turns the coefficients of a component into its 64 by 64 samples, in place. */
export function restoreSamples(plane: usize): void {
  const end = plane + 2 * COEFFICIENTS;
  const ll3Bytes = 2 * 8 * 8;
  // LL3 is sent as differences.
  for (let at = end - ll3Bytes + 2; at < end; at += 2) {
    store<i16>(at, load<i16>(at) + load<i16>(at - 2));
  }
  dequantize(end - ll3Bytes, ll3Bytes, 0);
  restoreLevel(end, 8, 1);
  restoreLevel(end, 16, 4);
  restoreLevel(end, 32, 7);
}
