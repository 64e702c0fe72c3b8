/*
 * Decodes RemoteFX tiles of 64 by 64 pixels for the portal's pipeline/remotefx.js. This is AssemblyScript. It imports
 * nothing and allocates nothing: the caller fills INPUT, QUANTIZATION and EARLIER, and reads PLANES and STRIP.
 */
import { COEFFICIENTS, decodeEntropy } from "./entropy";
import { BINARY_PLACES, dequantize, restoreSamples } from "./wavelet";

export { INPUT } from "./entropy";
export { QUANTIZATION } from "./wavelet";

const SIDE = 64;
const PLANE_BYTES = 2 * COEFFICIENTS;
/** Y, Cb and Cr of one tile. */
export const PLANES = memory.data(3 * PLANE_BYTES, 16);
/** The coefficients that a difference tile adds to. */
export const EARLIER = memory.data(3 * PLANE_BYTES, 16);

export const STRIP_WIDTH = 16 * SIDE;
/** RGBA pixels of tiles side by side, which take less time to draw together. */
export const STRIP = memory.data(4 * STRIP_WIDTH * SIDE, 16);

/** Decodes INPUT into the coefficients of component 0 (Y), 1 (Cb) or 2 (Cr). */
export function decodeComponent(component: i32, length: u16, isRlgr3: bool, isExtrapolated: bool): void {
  const plane = PLANES + component * PLANE_BYTES;
  decodeEntropy(length, isRlgr3, plane);
  dequantize(plane, isExtrapolated);
}

export function addEarlier(): void {
  for (let at = 0; at < 3 * PLANE_BYTES; at += 16) {
    v128.store(PLANES + at, i16x8.add(v128.load(PLANES + at), v128.load(EARLIER + at)));
  }
}

/** The factor is between -1 and 1. */
function times(samples: v128, factor: f64): v128 {
  return i16x8.q15mulr_sat_s(samples, i16x8.splat(i16(factor * 0x8000)));
}

function channel(luma: v128, one: v128, other: v128): v128 {
  return i16x8.shr_s(i16x8.add_sat_s(luma, i16x8.add_sat_s(one, other)), BINARY_PLACES);
}

/** Turns the coefficients into pixels, and writes them to STRIP from the column "left" on. */
export function writeTile(left: i32, isExtrapolated: bool): void {
  for (let component = 0; component < 3; component++) {
    restoreSamples(PLANES + component * PLANE_BYTES, SIDE, isExtrapolated);
  }
  convertColours(left);
}

/** MS-RDPRFX 3.1.8.2.5. */
function convertColours(left: i32): void {
  // Luma is centered on 0. The half rounds the result.
  const offset = i16x8.splat(i16(128.5 * f64(1 << BINARY_PLACES)));
  for (let row = 0; row < SIDE; row++) {
    for (let column = 0; column < SIDE; column += 8) {
      const samples = PLANES + 2 * (row * SIDE + column);
      const luma = i16x8.add_sat_s(v128.load(samples), offset);
      const cb = v128.load(samples + PLANE_BYTES);
      const cr = v128.load(samples + 2 * PLANE_BYTES);
      const red = channel(luma, cr, times(cr, 0.403));
      const green = channel(luma, times(cb, -0.344), times(cr, -0.714));
      const blue = channel(luma, cb, times(cb, 0.77));
      storePixels(STRIP + 4 * (row * STRIP_WIDTH + left + column), red, green, blue);
    }
  }
}

function storePixels(output: usize, red: v128, green: v128, blue: v128): void {
  // Narrowing also clamps to the range of a byte.
  const rb = i8x16.narrow_i16x8_u(red, blue);
  const ga = i8x16.narrow_i16x8_u(green, i16x8.splat(255));
  const rg = i8x16.shuffle(rb, ga, 0, 16, 1, 17, 2, 18, 3, 19, 4, 20, 5, 21, 6, 22, 7, 23);
  const ba = i8x16.shuffle(rb, ga, 8, 24, 9, 25, 10, 26, 11, 27, 12, 28, 13, 29, 14, 30, 15, 31);
  v128.store(output, v128.shuffle<i16>(rg, ba, 0, 8, 1, 9, 2, 10, 3, 11));
  v128.store(output + 16, v128.shuffle<i16>(rg, ba, 4, 12, 5, 13, 6, 14, 7, 15));
}
