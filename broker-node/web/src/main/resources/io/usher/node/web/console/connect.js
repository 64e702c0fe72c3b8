// Details of the Connect protocol that api.js uses.

/** Milliseconds that the page waits beyond the deadline of a call, so that the broker's reason reaches it. */
export const ANSWER_TIME = 3000;

/**
 * Why a request got no answer. Each browser has its own words for that, such as "signal timed out".
 * @param {Error} error
 */
export function lossOf({ name }) {
  return name === "TimeoutError" || name === "AbortError" ? "there was no answer in time" : "the connection failed";
}

/**
 * The header that replaces the server's default deadline, if a call has its own.
 * @param {number} [timeout] in milliseconds
 */
export function deadlineHeader(timeout) {
  return timeout ? { "connect-timeout-ms": `${timeout}` } : {};
}

/**
 * The API's error reason, such as LOCKOUT.
 * @param {{ debug?: { reason?: string } }[]} details
 */
export function reasonOf(details) {
  return details.find(({ debug }) => debug?.reason)?.debug?.reason ?? "";
}

/** @param {{ debug?: { fieldViolations?: { field: string, description: string }[] } }[]} details */
export function violationsOf(details) {
  return details.flatMap(({ debug }) => debug?.fieldViolations ?? []);
}
