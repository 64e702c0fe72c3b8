// Follows one connection until it is known to show a desktop, and not one of xrdp's own windows.

/** @typedef {{ launch: string, fence: string, kind: string, isNew?: boolean, queued: number }} Seat */
/** @typedef {import("./opening.js").Report} Report */

export const LAUNCH_FAILED = "launch_failed";
export const NO_DESKTOP = "no_desktop";

const TIMEOUT = 60_000;
// The brokers list an existing session as connected before its password is checked. The agent closes a refused
// connection within this time, which includes PAM's delay.
const REFUSAL_DELAY = 5_000;
// A desktop that fails to start is listed as running at first.
const STARTUP = 10_000;

// Spares the reconnects to a host without a clipboard the delay.
let lacksClipboard = false;

export class LogonWatch {
  #seat;
  #connected = Infinity;
  #isConfirmed = false;
  #hasFailed = false;
  #onDesktop = () => {};
  #onApplicationFailed;
  /** @type {(reason: string) => void} */
  #fail = () => {};

  /**
   * @param {Seat} seat
   * @param {() => Promise<boolean>} onApplicationFailed resolves with whether the session is given up
   */
  constructor(seat, onApplicationFailed) {
    this.#seat = seat;
    this.#onApplicationFailed = onApplicationFailed;
    /** @type {Promise<string>} resolves with the reason if the connection has to be closed */
    this.failure = new Promise((resolve) => this.#fail = resolve);
  }

  /** Whether reports on the session are needed without delay. */
  get isUrgent() {
    return !this.#isConfirmed || Boolean(this.#seat.isNew) && performance.now() - this.#connected < STARTUP;
  }

  /**
   * @param {{ clipboardReady: Promise<void>, ended: AbortSignal, isAgentless?: boolean }} connection
   * @param {() => void} onDesktop called once at most, and only while the connection is open
   */
  start({ clipboardReady, ended, isAgentless }, onDesktop) {
    this.#connected = performance.now();
    this.#onDesktop = () => ended.aborted || onDesktop();
    setTimeout(() => this.#isConfirmed || this.#fail(NO_DESKTOP), TIMEOUT);
    // The clipboard is served by a process in the user's session.
    clipboardReady.then(() => {
      lacksClipboard = false;
      this.#confirm();
    });
    // Nothing reports on such a logon, and Windows may need an answer to a legal notice first.
    if (isAgentless) {
      this.#confirm();
    }
  }

  /** @param {Report} report */
  update({ state, started, running = [], failedFence }) {
    const { fence, kind, isNew } = this.#seat;
    if (failedFence === fence && running.length === 0 && !this.#hasFailed) {
      this.#hasFailed = true;
      if (kind === "desktop") {
        this.#fail(LAUNCH_FAILED);
        return;
      }
      if (isNew) {
        this.#onApplicationFailed().then((isGivenUp) => isGivenUp && this.#fail(LAUNCH_FAILED));
      }
    }
    const isAccepted = isNew || lacksClipboard || performance.now() - this.#connected > REFUSAL_DELAY;
    if (started && state === "connected" && isAccepted && !this.#isConfirmed) {
      lacksClipboard = true;
      this.#confirm();
    }
  }

  #confirm() {
    if (!this.#isConfirmed) {
      this.#isConfirmed = true;
      this.#onDesktop();
    }
  }
}
