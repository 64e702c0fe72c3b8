// Numbers and byte arrays of RDP packets.

/** The first byte of every packet that is not on the fast path. */
export const TPKT = 3;

/** @type {(bytes: Uint8Array, at: number) => number} */
export const littleEndian = (bytes, at) => bytes[at] | bytes[at + 1] << 8;
/** @type {(bytes: Uint8Array, at: number) => number} */
export const bigEndian = (bytes, at) => bytes[at] << 8 | bytes[at + 1];
/** @type {(value: number) => number[]} */
export const twoBytes = (value) => [value & 0xff, value >> 8];
/** @type {(value: number) => number[]} */
export const fourBytes = (value) => [value & 0xffff, value >>> 16].flatMap(twoBytes);

/** @param {ArrayLike<number>[]} parts */
export function join(parts) {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((at, part) => {
    whole.set(part, at);
    return at + part.length;
  }, 0);
  return whole;
}

/**
 * Refuses what a host must not send.
 * @param {boolean} holds
 * @param {string} expected
 * @returns {asserts holds}
 */
export function expect(holds, expected) {
  if (!holds) {
    throw new RangeError(`expected ${expected}`);
  }
}

/** Reads little-endian fields one after the other, and throws a RangeError beyond the end. */
export class Reader {
  #bytes;
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
  }

  get remaining() {
    return this.#bytes.length - this.position;
  }

  /** @param {number} count */
  skip(count) {
    if (count < 0 || count > this.remaining) {
      throw new RangeError("a packet does not match its length fields");
    }
    this.position += count;
    return this;
  }

  /**
   * Returns a view of the next bytes.
   * @param {number} count
   */
  take(count) {
    return this.#bytes.subarray(this.position, this.skip(count).position);
  }

  u8() {
    return this.#bytes[this.skip(1).position - 1];
  }

  u16() {
    return littleEndian(this.#bytes, this.skip(2).position - 2);
  }

  u32() {
    return this.u16() + 0x10000 * this.u16();
  }
}
