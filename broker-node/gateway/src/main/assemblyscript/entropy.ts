// Run-length Golomb-Rice decoding, RLGR1 and RLGR3 (MS-RDPRFX 3.1.8.1.7). The parameters have their names from there.

export const COEFFICIENTS = 4096;

/** A tile states the length of a component in 16 bits. */
const MAX_INPUT = 0xffff;
/** Zeros behind the input. They end any code, so the end has to be checked only once for each. */
const PADDING = 32;
export const INPUT = memory.data(MAX_INPUT + PADDING, 16);

const LSGR = 3;
const KPMAX = 80;
const UP_GR = 4;
const DN_GR = 6;
const UQ_GR = 3;
const DQ_GR = 3;

/** A position within a byte shifts out up to 7 of the 64 bits. */
const WINDOW = 57;

/** The number of bits that have been read. */
let position = 0;
let kp = 0;
let krp = 0;

function window(): u64 {
  return bswap<u64>(load<u64>(INPUT + (position >> 3))) << (position & 7);
}

/** Reads 0 to 31 bits. */
function readBits(count: i32): i32 {
  const value = i32(inline.always(window()) >> 32 >> (32 - count));
  position += count;
  return value;
}

function readGolombRice(): i32 {
  const start = position;
  let ones: i32;
  do {
    ones = min(i32(clz(~inline.always(window()))), WINDOW);
    position += ones;
  } while (ones === WINDOW);
  const quotient = position++ - start;
  const kr = krp >> LSGR;
  krp = select(max(krp - 2, 0), min(krp + select(0, quotient, quotient === 1), KPMAX), quotient === 0);
  return (quotient << kr) | inline.always(readBits(kr));
}

/** A prefix that does not fit the window gives more than a tile has in any case. */
function readRunOfZeros(): i32 {
  const prefix = i32(clz(inline.always(window())));
  position += prefix + 1;
  let run = 0;
  for (let left = prefix; left > 0; left--) {
    run += 1 << (kp >> LSGR);
    kp = min(kp + UP_GR, KPMAX);
  }
  return run + inline.always(readBits(kp >> LSGR));
}

/** Maps 0, 1, 2, 3, 4 to 0, -1, 1, -2, 2. */
function toSigned(code: i32): i32 {
  return (code >> 1) ^ -(code & 1);
}

/** Decodes INPUT into 16-bit coefficients. Those that it lacks are 0, and any surplus is ignored. */
export function decodeEntropy(length: i32, isRlgr3: bool, output: usize): void {
  memory.fill(INPUT + length, 0, PADDING);
  memory.fill(output, 0, 2 * COEFFICIENTS);
  position = 0;
  kp = krp = 1 << LSGR;
  for (let index = 0; index < COEFFICIENTS && position < 8 * length; index++) {
    let value: i32;
    if (kp >> LSGR > 0) {
      index += readRunOfZeros();
      const isNegative = inline.always(readBits(1)) === 1;
      const magnitude = inline.always(readGolombRice()) + 1;
      value = select(-magnitude, magnitude, isNegative);
      kp -= DN_GR;
    } else if (isRlgr3) {
      const sum = inline.always(readGolombRice());
      const first = inline.always(readBits(32 - clz(sum)));
      store<i16>(output + 2 * index++, toSigned(first));
      value = toSigned(sum - first);
      kp = max(kp + 2 * UQ_GR * i32(sum === 0) - 2 * DQ_GR * (i32(first !== 0) & i32(value !== 0)), 0);
    } else {
      value = toSigned(inline.always(readGolombRice()));
      kp = max(kp + select(UQ_GR, -DQ_GR, value === 0), 0);
    }
    if (index < COEFFICIENTS && position <= 8 * length) {
      store<i16>(output + 2 * index, value);
    }
  }
}
