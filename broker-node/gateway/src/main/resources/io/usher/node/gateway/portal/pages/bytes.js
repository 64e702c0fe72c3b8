// Numbers and byte arrays of RDP packets.

/** The first byte of every packet that is not on the fast path. */
export const TPKT = 3;

/** @type {(bytes: Uint8Array, at: number) => number} */
export const littleEndian = (bytes, at) => bytes[at] | bytes[at + 1] << 8;
/** @type {(bytes: Uint8Array, at: number) => number} */
export const bigEndian = (bytes, at) => bytes[at] << 8 | bytes[at + 1];
/** @type {(value: number) => number[]} */
export const twoBytes = (value) => [value & 0xff, value >> 8];

/** @param {Uint8Array[]} parts */
export function join(parts) {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((at, part) => {
    whole.set(part, at);
    return at + part.length;
  }, 0);
  return whole;
}
