// Decides whether the page returns to its session after a connection has ended.
import { Refusal, call } from "./api.js";
import { showProgress } from "./curtain.js";
import { settledState } from "./launch.js";
import { backOff } from "./retry.js";
import { text } from "./texts.js";

/** The reason for a session that has ended together with the host's agent. */
const HOST_RESTARTED = "host_restarted";
/** States of a launch after which connecting again would undo what the user or an administrator did. */
export const FINAL = ["taken_over", "ending", "ended"];
/** The reason for a connection that went away together with the host's agent. */
const AGENT_STOPPED = "agent_stopped";
/** Reasons after which the desktop is probably still there. */
const TRANSIENT = [
  "changed", "unreachable", "unavailable", "host_closed", "host_unreachable", "host_is_lost", "timeout", AGENT_STOPPED
];

// How long a host may take to report that a desktop has gone.
const REPORT_DELAY = 3_000;
const PROBE_TIMEOUT = 10_000;
// After this many failures of the host in a row, the user decides whether to go on.
const MAX_HOST_FAILURES = 14;
// The same for a gateway that answers calls, but whose WebSocket fails.
const MAX_FAILURES = 40;

/** The attempts to connect since the desktop was last shown. */
export class Retries {
  #failures = 0;
  #hostFailures = 0;
  #hasAgentStopped = false;

  /**
   * Counts a connection that has ended, and returns whether another one may follow.
   * @param {import("./logon-attempt.js").End} end
   */
  allowAfter({ reason, wasShown, isFinal }) {
    if (wasShown) {
      this.#failures = this.#hostFailures = 0;
      this.#hasAgentStopped = reason === AGENT_STOPPED;
    } else {
      this.#failures++;
      this.#hostFailures += Number(reason !== "unreachable");
    }
    const isTransient = TRANSIENT.includes(reason);
    return isTransient && !isFinal && this.#hostFailures < MAX_HOST_FAILURES && this.#failures < MAX_FAILURES;
  }

  /**
   * Announces the next attempt, and resolves with the state of the launch when that is due.
   * @param {{ launch: string }} seat
   * @param {string} reason why the connection has ended
   * @returns {Promise<string | undefined>}
   */
  async awaitState(seat, reason) {
    if (reason === "changed") {
      showProgress(text("adjusting"));
    } else {
      showProgress(text("interrupted"), text("comingBack"));
    }
    if (this.#failures > 0) {
      await backOff(this.#failures);
    }
    const state = await settledState(seat);
    // The host may have been shut down on purpose, so it is for the user to ask for a new session.
    return this.#hasAgentStopped && state === "not_started" ? undefined : state;
  }

  /**
   * A session outlives a restart of its agent, but not one of its host.
   * @param {string} reason why the page has given up
   */
  explain(reason) {
    return this.#hasAgentStopped && ["ended", "session_not_found"].includes(reason) ? HOST_RESTARTED : reason;
  }
}

/**
 * A logoff, another device, an administrator and a restart of the agent all look the same to the client. The brokers
 * soon hear of the first three, and only the last one takes the agent's RDP listener away.
 * @param {{ launch: string }} seat
 * @returns {Promise<string>}
 */
export async function whyTheHostClosed(seat) {
  showProgress(text("closing"));
  if (FINAL.includes(await settledState(seat)) || await isHostListening(seat)) {
    await settledState(seat, ["connected"], 3 * REPORT_DELAY);
    const state = await settledState(seat, ["disconnected"], REPORT_DELAY);
    // A host that shuts down may end its sessions before its agent.
    if (state === "ended" && !await isHostListening(seat)) {
      return HOST_RESTARTED;
    }
    return [...FINAL, "not_started"].includes(state) ? state : "disconnected";
  }
  return AGENT_STOPPED;
}

/**
 * In doubt it is, since an administrator's disconnect must hold.
 * @param {{ launch: string }} seat
 */
async function isHostListening({ launch }) {
  try {
    return (await call("probe-host", { launch }, PROBE_TIMEOUT)).listening;
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    console.warn("could not probe the host:", error.code);
    return true;
  }
}
