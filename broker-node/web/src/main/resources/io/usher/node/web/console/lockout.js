// The confirmation of a revocation that locks everyone out. See dialog.js.
import { sentence } from "./words.js";

/** @typedef {{ allowLockout?: boolean }} Values */

/**
 * Has the broker refuse the change if it causes a lockout, until a box is ticked.
 * @template {{ request: () => object, command: () => string[] }} Change
 * @param {Change} change
 */
export function withLockoutGuard(change) {
  return {
    ...change,
    fields: [{ name: "allowLockout", label: "Allow a lockout", kind: "flag" }],
    request: (/** @type {Values} */ { allowLockout }) => ({ ...change.request(), allowLockout: Boolean(allowLockout) }),
    command: (/** @type {Values} */ { allowLockout }) => [...change.command(), allowLockout && "--allow-lockout"],
    verdict: (/** @type {{ warnings: string[] }} */ { warnings }) => warnings.map(sentence)
  };
}
