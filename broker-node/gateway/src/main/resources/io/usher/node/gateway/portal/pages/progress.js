// The notice of a running transfer, with its percentage and the time left.
import { notify } from "./notice.js";
import { language, text } from "./texts.js";
import { TimeLeft } from "./time-left.js";

const UPDATE_INTERVAL = 250;
const percent = new Intl.NumberFormat(language, { style: "percent" });

export class Progress {
  #topic;
  #label;
  #onClose;
  #share = 0;
  #shownAt = -Infinity;
  #timeLeft = new TimeLeft();

  /**
   * @param {string} topic
   * @param {string} label
   * @param {() => void} onCancel
   */
  constructor(topic, label, onCancel) {
    this.#topic = topic;
    this.#label = label;
    this.#onClose = onCancel;
  }

  /** @param {number} share from 0 to 1 */
  update(share) {
    const now = performance.now();
    this.#share = share;
    if (now - this.#shownAt >= UPDATE_INTERVAL) {
      this.#shownAt = now;
      const seconds = this.#timeLeft.estimate(share, now);
      this.#show(seconds === undefined ? undefined : text("timeLeft", { time: formatDuration(seconds) }));
    }
  }

  pause() {
    this.#timeLeft = new TimeLeft();
    this.#shownAt = -Infinity;
    this.#show(text("transferPaused"));
  }

  /** @param {string} [state] */
  #show(state) {
    const detail = [percent.format(Math.floor(this.#share * 100) / 100), state].filter(Boolean).join(" · ");
    notify(this.#topic, this.#label, { progress: this.#share, detail, onClose: this.#onClose });
  }
}

/** @param {number} seconds */
function formatDuration(seconds) {
  const [unit, length] = seconds < 90 ? ["second", 1] : seconds < 7_200 ? ["minute", 60] : ["hour", 3_600];
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(Math.ceil(seconds / length));
}
