// Estimates when a transfer ends, from its rate in the last seconds.

const MIN_OBSERVED = 1_000;
const MAX_OBSERVED = 15_000;

export class TimeLeft {
  /** @type {{ share: number, time: number }[]} */
  #samples = [];

  /**
   * @param {number} share from 0 to 1
   * @param {number} time in milliseconds
   * @returns {number | undefined} seconds, once there is a rate
   */
  estimate(share, time) {
    // An upload to a host that has lost it starts again.
    this.#samples = [...this.#samples.filter((one) => time - one.time <= MAX_OBSERVED && one.share <= share),
      { share, time }];
    const [first] = this.#samples;
    const isKnown = time - first.time >= MIN_OBSERVED && share > first.share;
    return isKnown ? (1 - share) / (share - first.share) * (time - first.time) / 1_000 : undefined;
  }
}
