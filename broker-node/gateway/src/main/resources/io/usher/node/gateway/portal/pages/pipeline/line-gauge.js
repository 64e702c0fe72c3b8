// Tells a slow line from a fast one, by the time that large frames take to arrive.

/** Smaller frames say little about the line, and little would be gained by making them smaller still. */
const LARGE_BYTES = 24_000;
/** In Mbit/s. The first is where RDP's "high broadband" ends. */
const [SLOW, FAST] = [10, 25];
/** So many in a row have to agree, since a busy host or browser delays some. */
const FRAMES = 8;

export class LineGauge {
  #onVerdict;
  /** @type {number[]} */
  #rates = [];

  /** @param {(isSlow: boolean) => void} onVerdict may get the same again and again */
  constructor(onVerdict) {
    this.#onVerdict = onVerdict;
  }

  /**
   * @param {number} bytes of a frame
   * @param {number} time in ms, from the arrival of the first to that of the last
   */
  measure(bytes, time) {
    if (bytes >= LARGE_BYTES && this.#rates.push(8 * bytes / time / 1_000) === FRAMES) {
      const rates = this.#rates.splice(0);
      if (Math.max(...rates) < SLOW || Math.min(...rates) > FAST) {
        this.#onVerdict(rates[0] < SLOW);
      }
    }
  }
}
