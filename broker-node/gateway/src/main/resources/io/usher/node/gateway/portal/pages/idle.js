// The pool's idle timeout: warns a user who gives no input, and then ends the connection.
import { makeOpaque, offer } from "./curtain.js";
import { isMovingFiles } from "./home-transfers.js";
import { dropPicture } from "./interruption.js";
import { sendInput } from "./ironrdp/input.js";
import { dismiss, notify } from "./notice.js";
import { onInput } from "./polling.js";
import { text } from "./texts.js";

/** The reason for a connection that has timed out. */
export const IDLE = "idle";

const MAX_WARNING = 60_000;
const CHECK_INTERVAL = 1_000;
/** Away from the corners, to which desktops react. */
const RESTING_POINT = 100;

/** @type {IdleTimer | undefined} */
let running;

onInput(() => running?.noteInput());

/** Runs across automatic reconnects, and on the wall clock, so that a device wakes up without the desktop. */
export class IdleTimer {
  #timeout = 0;
  #lastInput = 0;
  #isWarning = false;
  #hiddenChecks = 0;
  #interval = setInterval(() => this.#check(), CHECK_INTERVAL);
  #expire = () => {};
  /** @type {Promise<string>} */
  expiry = new Promise((resolve) => {
    this.#expire = () => resolve(IDLE);
  });

  /**
   * Takes the timeout of a new connection. The time before the first one, as in a queue, does not count.
   * @param {number} [timeout] in milliseconds; none or 0 for no limit
   */
  connected(timeout = 0) {
    if (this.#timeout !== timeout) {
      this.#lastInput = Date.now();
    }
    this.#timeout = timeout;
    running = this;
  }

  get hasExpired() {
    return this.#remaining() <= 0;
  }

  noteInput() {
    if (!this.hasExpired) {
      this.#lastInput = Date.now();
    }
    this.#check();
  }

  stop() {
    running = undefined;
    clearInterval(this.#interval);
    dismiss(IDLE);
  }

  #remaining() {
    return this.#timeout ? this.#lastInput + this.#timeout - Date.now() : Infinity;
  }

  /** The screen is hidden at the timeout, but the connection stays for as long as files are moving. */
  #finishTransfers() {
    if (!isMovingFiles()) {
      this.#expire();
      return;
    }
    if (this.#hiddenChecks === 0) {
      dismiss(IDLE);
      offer(text("finishingTransfer"), text("hiddenWhileIdle"), text("disconnectNow")).then(this.#expire);
    }
    // The host would end a connection without input by itself.
    sendInput([{ x: RESTING_POINT + this.#hiddenChecks++ % 2, y: RESTING_POINT }]);
  }

  #check() {
    const wasWarning = this.#isWarning;
    this.#isWarning = this.#remaining() <= Math.min(MAX_WARNING, this.#timeout / 2);
    if (this.hasExpired) {
      dropPicture();
      makeOpaque();
      this.#finishTransfers();
    } else if (!this.#isWarning) {
      dismiss(IDLE);
    } else if (!wasWarning) {
      notify(IDLE, text("idleWarning"), { isError: true });
    }
  }
}
