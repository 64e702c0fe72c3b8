/*
 * Dequantization and the inverse wavelet transform (MS-RDPRFX 3.1.8.2.2 to 3.1.8.2.4), eight samples at a time.
 *
 * The classic transform splits a line into as many low as high coefficients, and mirrors it at both ends. The
 * extrapolated one (MS-RDPEGFX 3.2.8.1.2.2) has a surplus of low ones: it splits 64 into 33 and 31, then 33 into 17 and
 * 16, and 17 into 9 and 8. The two differ only in the last samples of a line.
 */
import { COEFFICIENTS } from "./entropy";

const VECTOR = 16;
const TILE_SIDE = 64;
const ROW_BYTES = 2 * TILE_SIDE;
const LEVELS = 3;
/** Of a sample. With five, the extrapolated corner of a black and white tile would exceed 16 bits. */
export const BINARY_PLACES = 4;

/** A TS_RFX_CODEC_QUANT: four bits each for LL3, and for LH, HL and HH of levels 3, 2 and 1. */
export const QUANTIZATION = memory.data(8, 8);
/** The low rows and then the high rows of a level, between its two passes. */
const ROWS = memory.data(2 * COEFFICIENTS, VECTOR);

function lowCountOf(side: i32, isExtrapolated: bool): i32 {
  return (side >> 1) + i32(isExtrapolated);
}

/** Without the sum, which can exceed 16 bits in the corner of an extrapolated tile. */
function mean(one: v128, other: v128): v128 {
  return i16x8.add(v128.and(one, other), i16x8.shr_s(v128.xor(one, other), 1));
}

function evenSamples(low: v128, previousHigh: v128, high: v128): v128 {
  return i16x8.sub(low, mean(previousHigh, i16x8.add(high, i16x8.splat(1))));
}

function oddSamples(high: v128, even: v128, nextEven: v128): v128 {
  return i16x8.add(i16x8.add(high, high), mean(even, nextEven));
}

/** The even samples that follow those of the last high coefficients. "low" is the first of the surplus. */
function evenSamplesBeyond(low: v128, high: v128, even: v128, surplus: i32): v128 {
  return surplus === 0 ? even : evenSamples(low, high, surplus === 1 ? high : i16x8.splat(0));
}

/** Combines a row of a low band and one of a high band. What the loop reads beyond them affects only the end. */
function restoreRow(lows: usize, highs: usize, highCount: i32, surplus: i32, output: usize): void {
  let high = v128.load(highs);
  let even = evenSamples(v128.load(lows), v128.shuffle<i16>(high, high, 0, 0, 1, 2, 3, 4, 5, 6), high);
  for (let at = 0; at < 2 * highCount; at += VECTOR) {
    const nextHigh = v128.load(highs + at, VECTOR);
    const nextEven = evenSamples(v128.load(lows + at, VECTOR), v128.load(highs + at, VECTOR - 2), nextHigh);
    const odd = oddSamples(high, even, v128.shuffle<i16>(even, nextEven, 1, 2, 3, 4, 5, 6, 7, 8));
    v128.store(output + 2 * at, v128.shuffle<i16>(even, odd, 0, 8, 1, 9, 2, 10, 3, 11));
    v128.store(output + 2 * at, v128.shuffle<i16>(even, odd, 4, 12, 5, 13, 6, 14, 7, 15), VECTOR);
    high = nextHigh;
    even = nextEven;
  }
  inline.always(finishRow(lows + 2 * highCount, highs + 2 * highCount - 2, surplus, output + 4 * highCount - 4));
}

/** "output" has the even sample of the last high coefficient. */
function finishRow(surplusLows: usize, lastHigh: usize, surplus: i32, output: usize): void {
  const high = v128.load16_splat(lastHigh);
  const even = v128.load16_splat(output);
  const nextEven = inline.always(evenSamplesBeyond(v128.load16_splat(surplusLows), high, even, surplus));
  v128.store16_lane(output + 2, oddSamples(high, even, nextEven), 0);
  if (surplus > 0) {
    v128.store16_lane(output + 4, nextEven, 0);
  }
  if (surplus > 1) {
    v128.store16_lane(output + 6, oddSamples(i16x8.splat(0), nextEven, v128.load16_splat(surplusLows + 2)), 0);
  }
}

/** Does the same for eight columns of ROWS. */
function restoreColumns(lows: usize, highCount: i32, surplus: i32, output: usize): void {
  const rowBytes = 2 * (2 * highCount + surplus);
  const toHighs = (highCount + surplus) * ROW_BYTES;
  let high = v128.load(lows + toHighs);
  let even = evenSamples(v128.load(lows), high, high);
  for (let next = 1; next <= highCount; next++, output += 2 * rowBytes) {
    lows += ROW_BYTES;
    const nextHigh = next < highCount ? v128.load(lows + toHighs) : high;
    const nextEven = next < highCount
      ? evenSamples(v128.load(lows), high, nextHigh)
      : evenSamplesBeyond(v128.load(lows), high, even, surplus);
    v128.store(output, even);
    v128.store(output + rowBytes, oddSamples(high, even, nextEven));
    high = nextHigh;
    even = nextEven;
  }
  if (surplus > 0) {
    v128.store(output, even);
  }
  if (surplus > 1) {
    v128.store(output + rowBytes, oddSamples(i16x8.splat(0), even, v128.load(lows + ROW_BYTES)));
  }
}

/** Replaces the bands HL, LH, HH and LL by "side" times "side" samples. LL still consists of the next level's bands. */
export function restoreSamples(hl: usize, side: i32, isExtrapolated: bool): void {
  const lowCount = lowCountOf(side, isExtrapolated);
  const highCount = side - lowCount;
  const surplus = lowCount - highCount;
  const lh = hl + 2 * lowCount * highCount;
  const hh = lh + 2 * lowCount * highCount;
  const ll = hh + 2 * highCount * highCount;
  if (side >= 2 * (TILE_SIDE >> (LEVELS - 1))) {
    restoreSamples(ll, lowCount, isExtrapolated);
  }
  for (let row = 0; row < lowCount; row++) {
    restoreRow(ll + 2 * row * lowCount, hl + 2 * row * highCount, highCount, surplus, ROWS + row * ROW_BYTES);
  }
  for (let row = 0; row < highCount; row++) {
    const output = ROWS + (lowCount + row) * ROW_BYTES;
    restoreRow(lh + 2 * row * lowCount, hh + 2 * row * highCount, highCount, surplus, output);
  }
  for (let next = 0; next < 2 * side; next += VECTOR) {
    // The last eight columns may overlap those before them.
    const at = min(next, 2 * side - VECTOR);
    restoreColumns(ROWS + at, highCount, surplus, hl + at);
  }
}

/** Returns the end of the band. A factor of 6 means no quantization. The result has BINARY_PLACES. */
function dequantizeBand(band: usize, count: i32, factorIndex: i32): usize {
  const shift = i32((load<u64>(QUANTIZATION) >> (4 * factorIndex)) & 15) - 6 + BINARY_PLACES;
  const end = band + 2 * count;
  for (; band + VECTOR <= end; band += VECTOR) {
    v128.store(band, i16x8.shl(v128.load(band), shift));
  }
  for (; band < end; band += 2) {
    store<i16>(band, i32(load<i16>(band)) << shift);
  }
  return end;
}

/** Scales the coefficients of a component, in place. */
export function dequantize(plane: usize, isExtrapolated: bool): void {
  let band = plane;
  let side = TILE_SIDE;
  for (let lhFactor = 3 * LEVELS - 2; lhFactor > 0; lhFactor -= 3) {
    const lowCount = lowCountOf(side, isExtrapolated);
    const highCount = side - lowCount;
    band = dequantizeBand(band, lowCount * highCount, lhFactor + 1);
    band = dequantizeBand(band, lowCount * highCount, lhFactor);
    band = dequantizeBand(band, highCount * highCount, lhFactor + 2);
    side = lowCount;
  }
  // LL3 is sent as differences.
  for (let at = band + 2; at < plane + 2 * COEFFICIENTS; at += 2) {
    store<i16>(at, load<i16>(at) + load<i16>(at - 2));
  }
  dequantizeBand(band, side * side, 0);
}
