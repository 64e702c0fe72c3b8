// One click on a tile: what the page asks the brokers for, and what it shows about the result.
import { Refusal, call, pause } from "./api.js";
import { setTitle, showMessage } from "./branding.js";
import { CRASHED, restartClient } from "./ironrdp/crash.js";
import { offer, showProgress } from "./curtain.js";
import { required } from "./elements.js";
import { IDLE } from "./idle.js";
import { hasLoggedOff } from "./log-off.js";
import { KEPT, ON_HOST } from "./logon.js";
import { LAUNCH_FAILED } from "./logon-watch.js";
import { HOST_LOST } from "./lost-host.js";
import { pauseLongerIfUnused } from "./polling.js";
import { problem, text } from "./texts.js";

/** @typedef {{ name: string, kind: string }} Description */
/** @typedef {{ launch: string }} Seat */
/** @typedef {{ resource: string, session?: string, reconnect?: boolean, fence?: string }} Target */
/**
 * @typedef {{ state: string, started?: boolean, crashed?: boolean, running?: string[], failedFence?: string,
 *   failureCause?: string }} Report
 */

// Intervals between reports on the session. They are short until the resource runs, which takes a minute at most.
const LOGON_INTERVAL = 500;
const STARTING_INTERVAL = 1_000;
const RUNNING_INTERVAL = 5_000;
const MAX_STARTING_REPORTS = 60;
const REPORT_TIMEOUT = 5_000;
// Reports after a disconnection. They count as use of the sign-in, so they do not go on for as long as the tab is open.
const MAX_LATE_REPORTS = 60;

// Reasons for which a connection ends: the session is gone, or it runs without this page.
const GONE = ["ended", "ending", "not_started", "host_restarted"];
const DETACHED = ["taken_over", "disconnected", IDLE];
// The reason for which the brokers refuse the return to a session that is over.
const NO_RETURN = "session_not_found";

/**
 * By resource id; undefined for a resource that has no tile.
 * @type {Map<string, Description | undefined>}
 */
const descriptions = new Map();

export class Opening {
  /** @type {Target} */
  #target;
  #assignedSession = "";
  /**
   * The latest list of running resources that was not empty.
   * @type {string[]}
   */
  #running = [];
  #hasFailed = false;
  /** Of the latest launch. It outlasts the session that the page gives up for it. */
  #failureCause = "";
  #hasCrashed = false;
  #isNewSession = false;
  /** Whether the resource was started, and has no window yet. */
  #isLaunching = false;
  /** @type {Seat | undefined} */
  #seat;
  /** @type {import("./logon-watch.js").LogonWatch | undefined} */
  #logon;

  /** @param {Target} target */
  constructor(target) {
    this.#target = target;
    this.#save();
    required("failure").hidden = true;
    required("failure-close").onclick = () => {
      required("failure").hidden = true;
    };
  }

  /** After a reload or the back button, the history entry has the session to return to. */
  static ofThisPage() {
    return history.state ? new Opening(history.state) : Opening.ofLink(location.href);
  }

  /** @param {string} link the address of a tile */
  static ofLink(link) {
    const query = new URL(link).searchParams;
    return new Opening({ resource: query.get("resource") ?? "", session: query.get("session") ?? undefined });
  }

  get resource() {
    return this.#target.resource;
  }

  get session() {
    return this.#target.session;
  }

  request() {
    const { resource, session, reconnect } = this.#target;
    return { resource, session, reconnect };
  }

  /** @param {Description} description of the resource that was asked for */
  describe({ name, kind }) {
    descriptions.set(this.resource, { name, kind });
    this.#showTitle();
  }

  /** @param {Seat & { session: string, fence: string, isNew?: boolean }} seat */
  assigned({ launch, session, fence, isNew = false }) {
    this.#seat = { launch };
    this.#isNewSession = isNew;
    this.#assignedSession = session;
    if (!this.#target.reconnect) {
      this.#target.fence = fence;
      this.#isLaunching = true;
      this.#failureCause = "";
    }
  }

  /** Gives up the session that the page has shown, if any, so that it gets a new one. */
  sessionLost() {
    if (this.#target.reconnect) {
      this.startOver();
    }
  }

  /**
   * Follows the session while it is shown.
   * @param {Seat} seat
   * @param {AbortSignal} signal
   * @param {import("./logon-watch.js").LogonWatch} logon gets the reports
   * @param {(state: string | undefined) => void} onState
   */
  async watch(seat, signal, logon, onState) {
    this.#logon = logon;
    for (let reports = 0; !signal.aborted; reports++) {
      const isStarting = !this.#hasFailed && !this.#running.includes(this.resource) && reports < MAX_STARTING_REPORTS;
      this.#isLaunching &&= isStarting;
      this.#showLaunch();
      // A hidden tab needs no news once it knows its session.
      if (!document.hidden || isStarting || logon.isUrgent) {
        onState(await this.refresh(seat, signal));
      }
      if (logon.isUrgent || isStarting) {
        await pause(logon.isUrgent ? LOGON_INTERVAL : STARTING_INTERVAL);
      } else {
        await pauseLongerIfUnused(RUNNING_INTERVAL);
      }
    }
  }

  /**
   * Asks once what runs in the session. Without an answer the page keeps what it knows: the connection reports
   * outages and sign-outs itself.
   * @param {Seat} seat
   * @param {AbortSignal} [signal] discards an answer that comes too late
   * @returns {Promise<string | undefined>} the state of the launch
   */
  async refresh({ launch }, signal) {
    try {
      /** @type {Report} */
      const report = await call("launch-state", { launch }, REPORT_TIMEOUT);
      await learnDescriptions(report.running ?? []);
      if (!signal?.aborted) {
        this.#update(report);
        this.#logon?.update(report);
        return report.state;
      }
    } catch (error) {
      if (!(error instanceof Refusal)) {
        throw error;
      }
      console.warn("no report on the session:", error.code);
    }
    return undefined;
  }

  /**
   * Returns whether a new connection would get to the session.
   * @param {Seat} seat
   */
  async canReturn(seat) {
    return (await this.refresh(seat) ?? HOST_LOST) !== HOST_LOST;
  }

  /**
   * Returns the state of the latest launch, or undefined if the site does not answer. A page that has had no launch
   * can tell only whether the host is lost.
   * @param {AbortSignal} signal
   * @returns {Promise<string | undefined>}
   */
  async state(signal) {
    try {
      if (this.#seat) {
        return (await call("launch-state", { launch: this.#seat.launch }, REPORT_TIMEOUT, signal)).state;
      }
      /** @type {{ tiles: { session?: string, lost?: boolean }[] }} */
      const { tiles } = await call("tiles", {}, REPORT_TIMEOUT, signal);
      return tiles.some((tile) => tile.lost && tile.session === this.session) ? HOST_LOST : "pending";
    } catch (error) {
      if (error instanceof Refusal && error.isTemporary) {
        return undefined;
      }
      throw error;
    }
  }

  /**
   * Follows a session whose host has closed the connection: after a log-off, a busy host takes a while to end it.
   * Resolves with the reason if the session is gone after all.
   * @param {AbortSignal} signal
   * @returns {Promise<string | undefined>}
   */
  async lateEnd(signal) {
    for (let reports = 0; this.#seat && reports < MAX_LATE_REPORTS && !signal.aborted; reports++) {
      const state = await this.refresh(this.#seat, signal);
      if (state && GONE.includes(state)) {
        return state;
      }
      await pause(STARTING_INTERVAL);
    }
    return undefined;
  }

  /**
   * Returns to the session with a new RDP client, and never resolves.
   * @param {Seat} seat
   */
  async recoverFromCrash(seat) {
    showProgress(text("interrupted"), text("comingBack"));
    // A page that has not heard of its session yet would start the application a second time.
    await this.refresh(seat);
    await restartClient(() => {
      const [headline, detail, action] = this.end(CRASHED);
      return offer(headline, detail, action);
    });
  }

  /**
   * Returns headline, detail and action for the end of the connection, and prepares the request of that action.
   * @param {string} reason
   * @returns {string[]}
   */
  end(reason) {
    const words = this.#explain(reason);
    if (GONE.includes(reason) || reason === NO_RETURN) {
      this.startOver();
    }
    required("failure").hidden = true;
    required("name").textContent = descriptions.get(this.resource)?.name ?? "";
    setTitle(words[0]);
    return words;
  }

  /** @param {string} reason */
  #explain(reason) {
    if (GONE.includes(reason) && hasLoggedOff(this.#assignedSession)) {
      return [text("loggedOff"), text("applicationsClosed"), text("startAgain")];
    }
    if (GONE.includes(reason) && this.#hasCrashed) {
      return [text("sessionCrashed"), text("sessionCrashedAdvice"), text("startAgain")];
    }
    if (reason.startsWith(KEPT)) {
      return [text("sessionKept"), problem(reason.slice(KEPT.length)), text("tryAgain")];
    }
    if (reason.includes(ON_HOST)) {
      const [cause, host] = reason.split(ON_HOST);
      return [text("notConnected"), `${problem(cause)} ${text("onHost", { host })}`, text("tryAgain")];
    }
    if (reason === NO_RETURN) {
      return [text("notRunning"), problem(reason), text("startAgain")];
    }
    // If anything else ran, the failure was shown when it happened, and is not why the session has ended.
    if (reason === LAUNCH_FAILED || GONE.includes(reason) && this.#hasFailed && this.#running.length === 0) {
      const action = this.#failureCause ? "startAgain" : "tryAgain";
      return [this.#failure(), this.#advice("launchOutdatedEnded"), text(action)];
    }
    if (reason === "ended") {
      const hadDesktop = this.#shown().some((id) => descriptions.get(id)?.kind !== "application");
      return [text("over"), hadDesktop ? problem(reason) : text("applicationsClosed"), text("openAgain")];
    }
    return reason === "ending" || reason === "host_restarted" || DETACHED.includes(reason)
      ? [text("over"), problem(reason), text("openAgain")]
      : [text("notConnected"), problem(reason), text("tryAgain")];
  }

  /** @param {Report} report */
  #update({ state, started, crashed = false, running = [], failedFence, failureCause = "" }) {
    this.#hasCrashed = crashed;
    // The host has admitted the ticket and has a session: from now on, connecting again must start nothing.
    if (started && state !== "pending") {
      this.#target = { ...this.#target, session: this.#assignedSession, reconnect: true };
      this.#save();
    }
    if (running.length > 0) {
      this.#running = running;
      this.#showTitle();
    }
    if (failedFence && failedFence === this.#target.fence && !this.#hasFailed) {
      this.#hasFailed = true;
      this.#failureCause = failureCause;
      // A session in which nothing has run ends now, and the page reports the failure as the reason for that.
      required("failure").hidden = this.#isNewSession && this.#running.length === 0;
      showMessage(required("failure-text"), `${this.#failure()} ${this.#advice("launchOutdated")}`);
      this.#showTitle();
    }
    this.#isLaunching &&= !this.#hasFailed && !running.includes(this.resource);
    this.#showLaunch();
  }

  #showLaunch() {
    const { name, kind } = descriptions.get(this.resource) ?? {};
    required("launching").textContent = this.#isLaunching && kind === "application" ? text("launching", { name }) : "";
  }

  #failure() {
    return text("launchFailed", { name: descriptions.get(this.resource)?.name });
  }

  /** @param {string} ifOutdated a user whose session has ended need not log off */
  #advice(ifOutdated) {
    if (this.#failureCause === "outdated_host") {
      return text(ifOutdated);
    }
    return text(this.#failureCause === "not_installed" ? "launchNotInstalled" : "launchFailedAdvice");
  }

  #shown() {
    return this.#running.length > 0 || this.#hasFailed ? this.#running : [this.resource];
  }

  #showTitle() {
    const shown = this.#shown().flatMap((id) => descriptions.get(id) ?? []);
    // Applications that run on a desktop are part of it.
    const desktop = shown.find(({ kind }) => kind !== "application");
    const names = (desktop ? [desktop] : shown).map(({ name }) => name).join(", ") || text("yourSession");
    required("name").textContent = names;
    setTitle(names);
  }

  /** Forgets the session, so that the next request opens the resource again. */
  startOver() {
    required("failure").hidden = true;
    this.#logon = undefined;
    this.#target = { resource: this.resource };
    this.#running = [];
    this.#hasFailed = false;
    this.#save();
  }

  /** The address names no session, so that a bookmark of it keeps working. */
  #save() {
    history.replaceState(this.#target, "", `?${new URLSearchParams({ resource: this.resource })}`);
  }
}

/** @param {string[]} ids */
async function learnDescriptions(ids) {
  const unknown = ids.filter((id) => !descriptions.has(id));
  if (unknown.length > 0) {
    /** @type {{ tiles: (Description & { id: string })[] }} */
    const { tiles } = await call("tiles", {}, REPORT_TIMEOUT);
    unknown.forEach((id) => descriptions.set(id, tiles.find((tile) => tile.id === id)));
  }
}
