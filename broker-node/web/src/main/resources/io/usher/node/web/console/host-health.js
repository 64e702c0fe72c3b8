// Whether logons work on a host, and how long they take.
import { now } from "./api.js";
import { bdi, element, state } from "./dom.js";
import { isOverloaded } from "./host-load.js";
import { clock, span, word } from "./words.js";

/** @typedef {{ cause: string, detail: string, remedy: string }} Problem */
/**
 * @typedef {{ health: { state: string, stateTime: number, problems: Problem[], retryTime: number | null,
 *   logonDuration: number | null } }} Host
 */

/**
 * The state of a running host for a table; its logon control is shown beside it unless that is the default.
 * @param {Host & import("./host-load.js").Host & { logonControl: string }} host
 */
export function runningState(host) {
  const { health, logonControl } = host;
  const isEnabled = logonControl === "LOGON_CONTROL_ENABLED";
  const control = state(isEnabled ? "good" : "notice", word("LogonControl", logonControl));
  if (health.state === "STATE_UNHEALTHY") {
    return [state("bad", `unhealthy: ${word("HealthProblem.Cause", health.problems[0].cause)}`), !isEnabled && control];
  }
  const warning = health.state === "STATE_RECOVERING" ? "recovering" : isOverloaded(host) && "high load";
  return warning ? [state("warning", warning), !isEnabled && control] : [control];
}

/** @param {Host} host */
export function logonTime({ health }) {
  return health.logonDuration ? `${health.logonDuration.toFixed(1)} s` : "–";
}

/**
 * Cause and remedy of each problem.
 * @param {Host} host
 */
export function healthProblems({ health: { problems, stateTime, retryTime } }) {
  return problems.map(({ detail, remedy }) => element("p", { class: "failure" }, state("bad", [
    `Unhealthy for ${span((now() - stateTime) / 1000)}: `, bdi(detail), `. What to do: ${remedy}.`,
    retryTime ? ` It is tried again at ${clock(retryTime)}.` : ""
  ])));
}
