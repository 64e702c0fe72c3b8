// Details of the Connect protocol that api.js uses.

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
