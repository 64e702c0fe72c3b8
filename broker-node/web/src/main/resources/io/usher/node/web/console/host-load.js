// The load of a host, marked where it needs attention.
import { bar, state } from "./dom.js";
import { isEstimated } from "./host-facts.js";
import { count, percent } from "./words.js";

/**
 * @typedef {{ state: string, agentlessAddress: string, sessionCount: number, seatCount: number,
 *   load: { cpuPermille: number, memoryUsedBytes: number, memoryTotalBytes: number } }} Host
 */

// The thresholds of the brokers' LoadCeiling.
const HIGH = 0.8;
const OVERLOADED = 0.9;

/** @param {Host} host */
function shares(host) {
  const { cpuPermille, memoryUsedBytes, memoryTotalBytes } = host.load;
  const isKnown = host.state === "STATE_UP" && !isEstimated(host);
  return [isKnown ? cpuPermille / 1000 : null, isKnown && memoryTotalBytes ? memoryUsedBytes / memoryTotalBytes : null];
}

/** @param {number | null} share */
function marked(share) {
  if (share === null) {
    return "–";
  }
  return share < HIGH ? percent(share) : state(share < OVERLOADED ? "warning" : "bad", percent(share));
}

export const cpu = (/** @type {Host} */ host) => marked(shares(host)[0]);

export const memory = (/** @type {Host} */ host) => marked(shares(host)[1]);

export const isOverloaded = (/** @type {Host} */ host) => shares(host).some((share) => (share ?? 0) >= OVERLOADED);

/**
 * A host with one seat is meant to be full.
 * @param {Host} host
 */
export function seats({ sessionCount, seatCount }) {
  const share = seatCount === 0 ? 0 : sessionCount / seatCount;
  return [bar(share, share >= 1 && seatCount > 1 ? "warning" : ""), `${count(sessionCount)} of ${count(seatCount)}`];
}
