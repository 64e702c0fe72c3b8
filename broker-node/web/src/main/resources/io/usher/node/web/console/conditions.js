// The site's conditions, as entries of the list of problems.
import { clock } from "./words.js";

/** @typedef {{ type: string, severity: string, message: string, startTime: number }} Condition */

// The pools' and brokers' own entries say this.
const SHOWN_ELSEWHERE = ["broker-unreachable", "host-lost"];

/**
 * Undefined if there are none, as from a broker of an earlier release.
 * @param {{ conditions?: Condition[] }} status
 */
export function conditionTroubles({ conditions = [] }) {
  return conditions.length === 0 ? undefined : conditions
    .filter(({ type }) => !SHOWN_ELSEWHERE.includes(type))
    .map(({ severity, message, startTime }) => severity === "SEVERITY_CRITICAL"
      ? { level: "bad", text: `${message} (since ${clock(startTime)})` }
      : { level: "warning", text: message });
}
