// What the help desk sees of published applications on hosts: failed launches, and the session helper.
import { bdi, card, element, state, table } from "./dom.js";
import { clock, id } from "./words.js";

/** @typedef {{ resource: string, fence: string, exitCode: number, error: string, failTime: number }} Failure */

/**
 * The failed launches of sessions and decisions, the latest first; false if there is none.
 * @param {{ user: string, launchFailure: Failure }[]} sources a failure may be in several of them
 * @param {boolean} showsUser
 */
export function failedLaunchesCard(sources, showsUser) {
  const byFence = new Map(sources.map(({ user, launchFailure }) => [launchFailure.fence, { user, ...launchFailure }]));
  const failures = [...byFence.values()].filter(({ fence }) => fence).sort((a, b) => b.failTime - a.failTime);
  /** @type {{ head: string, cell: (failure: Failure & { user: string }) => unknown }[]} */
  const columns = [
    { head: "User", cell: ({ user }) => bdi(user) },
    { head: "Resource", cell: ({ resource }) => state("bad", id(resource)) },
    { head: "Time", cell: ({ failTime }) => clock(failTime) },
    // 0 stands for a command that was not run or has not exited.
    { head: "Exit code", cell: ({ exitCode }) => exitCode ? `${exitCode}` : "–" },
    { head: "Error", cell: ({ error }) => bdi(error || "–") }
  ];
  return failures.length > 0 && card("Failed launches",
    table("Failed launches", columns.slice(showsUser ? 0 : 1), failures, (/** @type {Failure} */ { fence }) => fence));
}

/**
 * Whether a host can open applications in a running session; false for a host that cannot have the helper.
 * @param {{ sessionHelper: boolean, sessionHelperProblem: string }} host
 */
export function sessionHelperNote({ sessionHelper, sessionHelperProblem }) {
  if (sessionHelper) {
    return element("p", null, state("good", "The session helper is set up."));
  }
  return sessionHelperProblem !== ""
    && element("p", null, state("warning", ["No session helper: ", bdi(sessionHelperProblem)]));
}
