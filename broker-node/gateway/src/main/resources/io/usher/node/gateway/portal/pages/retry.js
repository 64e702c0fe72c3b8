// Repeats calls while a gateway restarts, or while the site's address moves to another one.
import { Refusal, pause } from "./api.js";

const FIRST_DELAY = 100;
const GROWTH = 1.5;
const MAX_DELAY = 5_000;
const MAX_FAILOVER = 15_000;

/**
 * Waits before the next attempt. The jitter keeps the tabs of a whole office from asking at the same moment.
 * @param {number} failures how many attempts in a row have failed, from 1
 */
export function backOff(failures) {
  return pause(Math.min(FIRST_DELAY * GROWTH ** (failures - 1), MAX_DELAY) * (0.5 + Math.random()));
}

/**
 * Repeats an attempt after temporary failures.
 * @template T
 * @param {(elapsed: number) => Promise<T>} attempt gets the milliseconds since the first one began
 * @param {(refusal: Refusal, elapsed: number) => boolean} shouldRetry
 * @returns {Promise<T>}
 */
export async function retry(attempt, shouldRetry) {
  const begun = performance.now();
  for (let failures = 1; ; failures++) {
    try {
      return await attempt(Math.round(performance.now() - begun));
    } catch (error) {
      if (!(error instanceof Refusal && error.isTemporary && shouldRetry(error, performance.now() - begun))) {
        throw error;
      }
    }
    await backOff(failures);
  }
}

/**
 * Repeats a call that a user waits for, for as long as a failover may take.
 * @template T
 * @param {() => Promise<T>} attempt
 */
export function withFailover(attempt) {
  return retry(attempt, ({ code }, elapsed) => code === "unreachable" && elapsed < MAX_FAILOVER);
}
