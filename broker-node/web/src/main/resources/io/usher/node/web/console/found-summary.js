// The answer to a caller's first question about a user, a session or a decision, in one line.
import { seesActivity } from "./activity.js";
import { state } from "./dom.js";
import { isOnRecord } from "./sign-ins.js";
import { id, word } from "./words.js";

/**
 * @typedef {{ sought: string, isUser?: boolean, sessions: unknown[], decision?: object,
 *   waiting: { startingHost: string, position: number }[], decisions: { chosenHost: string, rule: string }[],
 *   attempts: import("./sign-ins.js").Attempts }} Found
 */

/** @param {Found} found */
export function summary(found) {
  const { sought, isUser, sessions, decision } = found;
  if (isUser && sessions.length === 0) {
    return withoutSession(found);
  }
  if (decision) {
    return false;
  }
  if (sessions.length > 0) {
    return seesActivity()
      ? "No explanation is available: the user did not come through Usher, or the decision is not among the latest "
        + "4,096."
      : "Your role cannot see why the user got this host.";
  }
  if (sought.startsWith("hosts/")) {
    return "There is no such host. It may have been removed.";
  }
  return seesActivity() ? "Not found. It does not exist or is no longer stored."
    : "No session has this ID, and your role cannot see decisions.";
}

/** @param {Found} found */
function withoutSession({ waiting: [entry], decisions: [latest], attempts }) {
  if (entry) {
    return entry.startingHost ? state("notice", `Waiting for ${id(entry.startingHost)} to start.`)
      : state("warning", `Waiting in the queue at position ${entry.position}.`);
  }
  if (!seesActivity()) {
    return state("notice", "No session. Your role cannot see this user's requests.");
  }
  if (!latest) {
    return state("notice", isOnRecord(attempts)
      ? "No session." : "No session, recent request or host matches this exact name.");
  }
  return latest.chosenHost
    ? state("notice", `No session: the one on ${id(latest.chosenHost)} has ended, or the user never connected.`)
    : state("bad", `No session: ${word("Assignment.Rule", latest.rule)}.`);
}
