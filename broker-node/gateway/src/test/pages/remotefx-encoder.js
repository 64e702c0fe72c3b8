// A plain RemoteFX encoder for the tests (MS-RDPRFX 3.1.8.1).

const grid = (side, valueAt) =>
  Array.from({ length: side }, (_, y) => Array.from({ length: side }, (_, x) => valueAt(x, y)));
const transpose = (rows) => rows[0].map((_, x) => rows.map((row) => row[x]));

// Returns the low and the high band of rows.
function lift(rows) {
  const highs = rows.map((row) => Array.from({ length: row.length / 2 },
    (_, n) => (row[2 * n + 1] - (row[2 * n] + (row[2 * n + 2] ?? row[2 * n])) / 2) / 2));
  return [highs.map((high, y) => high.map((value, n) => rows[y][2 * n] + ((high[n - 1] ?? value) + value) / 2)), highs];
}

// The factors are in the order of TS_RFX_CODEC_QUANT.
function coefficients(samples, factors) {
  const quantize = (band, index) => band.flat().map((value) => Math.round(value / 2 ** (factors[index] - 6)));
  if (samples.length === 8) {
    return quantize(samples, 0).map((value, at, all) => value - (all[at - 1] ?? 0));
  }
  const [[ll, hl], [lh, hh]] = lift(transpose(samples)).map(transpose).map(lift);
  const first = { 64: 7, 32: 4, 16: 1 }[samples.length];
  return [...quantize(hl, first + 1), ...quantize(lh, first), ...quantize(hh, first + 2), ...coefficients(ll, factors)];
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
export function encodeTile(colorAt, column, row, { isRlgr3 = true, factors = Array(3).fill(Array(10).fill(6)) } = {}) {
  const components = YCBCR.map((weights, component) => {
    const samples = grid(64, (x, y) =>
      colorAt(64 * column + x, 64 * row + y).reduce((sum, value, at) => sum + value * weights[at], weights[3]));
    return encodeEntropy(coefficients(samples, factors[component]), isRlgr3);
  });
  return { column, row, components };
}
