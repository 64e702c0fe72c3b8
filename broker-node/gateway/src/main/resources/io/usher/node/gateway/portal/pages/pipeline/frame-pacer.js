/*
 * Acknowledges frames no faster than the line carries them. Otherwise the host would keep several frames queued before
 * a slow line, and the echo of a key would wait behind all of them.
 */

/** A frame was queued if the page was idle before it for less than this share of the time that it took. */
const QUEUED = 0.1;
/** The host is then slowed down by this factor, so that the queue drains. */
const DRAIN = 1.5;
/** A longer transfer is an outage, and says little about the line. */
const MAX_INTERVAL = 1_000;
/** A host that sends more does not wait for acknowledgements. */
const MAX_WAITING = 8;

export class FramePacer {
  #acknowledge;
  /** @type {number[]} */
  #waiting = [];
  #began = 0;
  #arrived = 0;
  #ended = -Infinity;
  #sent = -Infinity;
  #interval = 0;
  #timer = 0;

  /** @param {(id: number) => void} acknowledge */
  constructor(acknowledge) {
    this.#acknowledge = acknowledge;
  }

  forgetFrames() {
    this.#waiting = [];
  }

  frameBegan(time = performance.now()) {
    this.#began = this.#arrived = time;
  }

  /** Called before drawing, during which the line can carry the next frame. */
  bitsArrived(time = performance.now()) {
    this.#arrived = time;
  }

  /** @param {number} id */
  frameEnded(id, time = performance.now()) {
    const idle = this.#began - this.#ended;
    this.#ended = time;
    const busy = this.#ended - this.#began;
    this.#interval = Math.min(idle < QUEUED * busy ? DRAIN * busy : this.#arrived - this.#began, MAX_INTERVAL);
    this.#waiting.push(id);
    this.#sendDue();
  }

  #sendDue() {
    clearTimeout(this.#timer);
    while (this.#waiting.length > 0) {
      const delay = this.#sent + this.#interval - performance.now();
      if (delay >= 1 && this.#waiting.length <= MAX_WAITING) {
        this.#timer = setTimeout(() => this.#sendDue(), delay);
        return;
      }
      const [id] = this.#waiting.splice(0, 1);
      this.#sent = performance.now();
      this.#acknowledge(id);
    }
  }
}
