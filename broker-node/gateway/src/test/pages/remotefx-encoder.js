// A plain RemoteFX encoder for the tests (MS-RDPRFX 3.1.8.1), also with the second wavelet of MS-RDPEGFX 3.2.8.1.2.2.

const grid = (side, valueAt) =>
  Array.from({ length: side }, (_, y) => Array.from({ length: side }, (_, x) => valueAt(x, y)));
const transpose = (rows) => rows[0].map((_, x) => rows.map((row) => row[x]));

// Returns the low and the high band of rows.
function lift(whole, isExtended) {
  const rows = isExtended ? whole.map((row) => [...row, 2 * row[63] - row[62]]) : whole;
  const highs = rows.map((row) => Array.from({ length: row.length >> 1 },
    (_, n) => (row[2 * n + 1] - (row[2 * n] + (row[2 * n + 2] ?? row[2 * n])) / 2) / 2));
  const lows = highs.map((high, y) => Array.from({ length: rows[y].length - high.length },
    (_, n) => rows[y][2 * n] + ((high[n - 1] ?? high[n]) + (high[n] ?? high[n - 1])) / 2));
  // The extension has made the last high coefficient 0.
  return [lows, isExtended ? highs.map((high) => high.slice(0, -1)) : highs];
}

// The factors are in the order of TS_RFX_CODEC_QUANT.
function coefficients(samples, factors, isExtrapolated, first = 7) {
  const quantize = (band, index) => band.flat().map((value) => Math.round(value / 2 ** (factors[index] - 6)));
  if (first < 0) {
    return quantize(samples, 0).map((value, at, all) => value - (all[at - 1] ?? 0));
  }
  const split = (rows) => lift(rows, isExtrapolated && rows[0].length === 64);
  const [[ll, hl], [lh, hh]] = split(transpose(samples)).map(transpose).map(split);
  return [...quantize(hl, first + 1), ...quantize(lh, first), ...quantize(hh, first + 2),
    ...coefficients(ll, factors, isExtrapolated, first - 3)];
}

function encodeEntropy(values, isRlgr3) {
  let [bits, kp, krp, at] = ["", 8, 8, 0];
  const clamp = (parameter) => Math.max(0, Math.min(80, parameter));
  const write = (value, count) => bits += (value % 2 ** count + 2 ** count).toString(2).slice(1);
  const nextCode = (value = values[at++] ?? 0) => value < 0 ? -2 * value - 1 : 2 * value;
  function writeGolombRice(value) {
    const quotient = value >> (krp >> 3);
    bits += `${"1".repeat(quotient)}0`;
    write(value, krp >> 3);
    krp = clamp(krp + ([-2, 0][quotient] ?? quotient));
  }
  while (at < values.length) {
    if (kp >= 8) {
      let run = 0;
      for (; values[at] === 0; at++) {
        if (++run === 1 << (kp >> 3)) {
          [bits, run, kp] = [`${bits}0`, 0, clamp(kp + 4)];
        }
      }
      const value = values[at++] ?? 1;
      write(1, 1);
      write(run, kp >> 3);
      write(Number(value < 0), 1);
      writeGolombRice(Math.abs(value) - 1);
      kp = clamp(kp - 6);
    } else {
      const [first, second] = [nextCode(), isRlgr3 ? nextCode() : 0];
      writeGolombRice(first + second);
      write(first, isRlgr3 ? 32 - Math.clz32(first + second) : 0);
      kp = clamp(kp + (first ? -3 : 3) + (isRlgr3 ? (second ? -3 : 3) : 0));
    }
  }
  return bits.match(/.{1,8}/g).map((byte) => parseInt(byte.padEnd(8, "0"), 2));
}

const YCBCR = [[0.299, 0.587, 0.114, -128], [-0.168935, -0.331665, 0.50059, 0], [0.499813, -0.418531, -0.081282, 0]];

// Returns a tile for frame(). "colorAt" gives red, green and blue on the screen; each component has its own factors.
// A difference tile is relative to the picture "earlier".
export function encodeTile(colorAt, column, row, options = {}) {
  const { isRlgr3 = true, factors = Array(3).fill(Array(10).fill(6)), isExtrapolated = false, earlier } = options;
  const components = YCBCR.map((weights, component) => {
    const of = (picture) => coefficients(grid(64, (x, y) => picture(64 * column + x, 64 * row + y)
      .reduce((sum, value, at) => sum + value * weights[at], weights[3])), factors[component], isExtrapolated);
    const before = earlier && of(earlier);
    return encodeEntropy(of(colorAt).map((value, at) => value - (before?.[at] ?? 0)), isRlgr3);
  });
  return { column, row, components, isDifference: Boolean(earlier) };
}
