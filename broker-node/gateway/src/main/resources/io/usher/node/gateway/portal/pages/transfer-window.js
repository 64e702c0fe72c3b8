/*
 * How many bytes of files may be on their way. Enough keep the line full, but keys and pictures wait behind any more.
 * So the window follows the measured rate, and aims at a fixed delay beyond the shortest round trip, as FAST TCP does.
 */

const TARGET_DELAY = 50;
/** A floor, so that an erratic line does not shrink the window to nothing. */
const MIN_BYTES = 64 << 10;
const MAX_BYTES = 4 << 20;
/** A key cannot overtake a part, so each should take only this many milliseconds of the line. */
const PART_TIME = 12;
const MIN_PART_BYTES = 16 << 10;
const MAX_PART_BYTES = 128 << 10;

export class TransferWindow {
  #size = MIN_BYTES;
  #inFlight = 0;
  #shortest = Infinity;

  /** @param {number} unprocessed the bytes that one transfer has requested, and not yet dealt with */
  admits(unprocessed) {
    return Math.max(this.#inFlight, unprocessed) < this.#size;
  }

  get partBytes() {
    const bytes = Math.floor(this.#size / (this.#shortest + TARGET_DELAY) * PART_TIME);
    return Math.min(MAX_PART_BYTES, Math.max(MIN_PART_BYTES, bytes));
  }

  /**
   * Records a request, and returns the function that records its reply.
   * @param {number} bytes in both together
   * @param {number} sentAt in milliseconds
   */
  sent(bytes, sentAt) {
    const ahead = this.#inFlight += bytes;
    return (/** @type {number} */ now) => {
      this.#inFlight -= bytes;
      const roundTrip = Math.max(1, now - sentAt);
      this.#shortest = Math.min(this.#shortest, roundTrip);
      const wanted = ahead / roundTrip * (this.#shortest + TARGET_DELAY);
      const step = (Math.min(wanted, 2 * this.#size) - this.#size) * Math.min(1, bytes / this.#size);
      this.#size = Math.min(MAX_BYTES, Math.max(MIN_BYTES, this.#size + step));
    };
  }
}
