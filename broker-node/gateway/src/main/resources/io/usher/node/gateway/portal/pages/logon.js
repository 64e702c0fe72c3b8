// The logons of one click: reports how each has ended, and decides whether another host is tried.
import { Refusal, call, pause } from "./api.js";
import { LAUNCH_FAILED, LogonWatch, NO_DESKTOP } from "./logon-watch.js";
import { withFailover } from "./retry.js";

/** @typedef {import("./logon-watch.js").Seat} Seat */
/**
 * @typedef {{ released?: boolean, denied?: boolean, started?: boolean, cause?: string, host?: string,
 *   lastHost?: boolean }} Verdict
 */

export const OTHER_HOST = "other_host";
/** Begins the reason for a session that still runs on a host that does not work. */
export const KEPT = "kept:";
/** Separates a reason from the name of the host that it is about. */
export const ON_HOST = "@";

const MAX_ATTEMPTS = 3;
// A success is reported late, because a desktop that fails to start has a picture too.
const SUCCESS_DELAY = 5_000;
// Another attempt on the same host cannot help.
const ACCOUNT_FAILURES = ["no_account", "no_home"];
// Reasons that may not apply to another host.
const HOST_FAILURES = [
  "host_closed", "host_unreachable", "host_is_lost", "host_certificate", "host_prepares_no_logons", ...ACCOUNT_FAILURES,
  "session_not_found", "protocol", "timeout", LAUNCH_FAILED, NO_DESKTOP
];
// Refusals by an agentless host. The gateway has reported them, and has ended the session if it was new.
const REFUSALS = ["windows_logon_denied", "host_refused", "host_licensing", "host_redirected", "host_needs_client"];
// Reasons that are final, and that only this page can report for the help desk.
const UNREPORTED = [
  "account_locked", "nla_failed", "host_tls_too_old", "windows_password_refused", "windows_password_expired",
  "windows_account_restricted", "windows_workstation_denied", "windows_ntlm_blocked", "not_in_group"
];

export class Logon {
  #clicked;
  #failures = 0;
  #isReturn = false;
  #hadDesktop = false;
  /** @type {Promise<Verdict> | undefined} */
  #applicationVerdict;
  /** @type {string | undefined} why the latest attempt has failed, if the brokers know more than the connection */
  explanation;

  /** @param {number} clicked on the clock of `performance` */
  constructor(clicked) {
    this.#clicked = clicked;
  }

  /**
   * Begins an attempt.
   * @param {Seat} seat
   * @param {boolean} isReturn whether the page has asked for a certain session, which no other may replace
   */
  attempt(seat, isReturn) {
    this.#clicked += seat.queued;
    this.#isReturn = isReturn;
    this.#applicationVerdict = this.explanation = undefined;
    return new LogonWatch(seat, async () => {
      this.#applicationVerdict = report("logon-failed", { launch: seat.launch, reason: LAUNCH_FAILED });
      return Boolean((await this.#applicationVerdict).released);
    });
  }

  /**
   * Reports the time to the first picture of a new session.
   * @param {Seat} seat
   * @param {AbortSignal} ended
   */
  async painted({ launch, isNew }, ended) {
    const milliseconds = Math.ceil(performance.now() - this.#clicked);
    if (isNew && !ended.aborted) {
      await pause(SUCCESS_DELAY);
      await report("logon-succeeded", { launch, milliseconds });
    }
  }

  /**
   * Resolves with OTHER_HOST, with the reason to give up for, or with nothing if the rules for reconnects apply.
   * @param {Seat} seat
   * @param {{ reason: string, wasShown: boolean }} end of the connection
   * @returns {Promise<string | undefined>}
   */
  async ended({ launch, kind }, { reason, wasShown }) {
    const early = reason === "switched" ? undefined : await this.#applicationVerdict;
    if (early?.released) {
      return this.#decide(early, LAUNCH_FAILED);
    }
    if (REFUSALS.includes(reason)) {
      return reason;
    }
    if (wasShown && reason !== LAUNCH_FAILED) {
      this.#hadDesktop = true;
      this.#failures = 0;
      this.#clicked = performance.now();
      return undefined;
    }
    if (UNREPORTED.includes(reason)) {
      await report("logon-failed", { launch, reason });
    }
    if (!HOST_FAILURES.includes(reason)) {
      return undefined;
    }
    const verdict = await report("logon-failed", { launch, reason });
    // An application may have done its work and exited, and must not run twice.
    const hasRun = kind === "application" && verdict.started && verdict.released && !verdict.cause;
    return hasRun ? undefined : this.#decide(verdict, reason);
  }

  /**
   * @param {Verdict} verdict
   * @param {string} reason
   */
  #decide({ released, denied, started, cause, host, lastHost }, reason) {
    if (denied) {
      return "host_password_refused";
    }
    const isLast = ++this.#failures >= MAX_ATTEMPTS;
    if (ACCOUNT_FAILURES.includes(reason) && host && (isLast || lastHost || !released)) {
      return reason + ON_HOST + host;
    }
    if (released) {
      const next = isLast ? cause || reason : OTHER_HOST;
      return this.#isReturn ? undefined : next;
    }
    this.explanation = cause ? (started ? KEPT : "") + cause : undefined;
    // A user who was at work waits longer, as for a restart of xrdp.
    return isLast && !this.#hadDesktop ? this.explanation : undefined;
  }
}

/**
 * A report that is refused must not end the logon.
 * @param {string} name
 * @param {object} request
 * @returns {Promise<Verdict>}
 */
async function report(name, request) {
  try {
    return await withFailover(() => call(name, request));
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    console.warn("could not report the logon:", error.code);
    return {};
  }
}
