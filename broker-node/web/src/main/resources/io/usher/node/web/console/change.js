// The description of a change, which dialog.js carries out, and its optional hooks.
import { Failure } from "./api.js";
import { NO_PRIMARY } from "./availability.js";
import { Objection } from "./dialog.js";

/**
 * The functions get the values of the fields, and throw an Objection to values that cannot work.
 * @typedef {object} Change
 * @property {string} title
 * @property {string} verb
 * @property {string} method
 * @property {(values: any) => object} request the call's message, or a promise of it
 * @property {(values: any) => unknown[]} command the words of the equivalent command
 * @property {unknown} [about]
 * @property {unknown[]} [fields] see controls.js; those that are false are left out
 * @property {(form: HTMLFormElement) => unknown} [attach] adds controls of its own
 * @property {(answer: any, values: any) => unknown[] | Promise<unknown[]>} [verdict] makes sentences from the answer to
 *   the dry run
 * @property {(values: any) => Promise<boolean>} [rebase] takes over the present etag of an object that another person
 *   has changed, and tells whether that is a new one
 * @property {(values: any, answer: any) => unknown[] | Promise<unknown[]>} [warnings] texts that follow the verdict
 * @property {(failure: Failure) => string} [explain] rewords a refusal; fields may appear because of it
 * @property {(values: any) => Promise<void>} [check] runs after the confirmation, before the change is sent
 * @property {string} [done] the sentence afterwards
 * @property {(answer: any, values: any) => unknown} [result] contents that stay until the dialog is closed
 * @property {boolean} [isGrave]
 * @property {boolean} [hasNoDryRun]
 */

/**
 * Resolves once a confirmed change has passed its check, unless its dialog was closed meanwhile.
 * @param {Change} change
 * @param {import("./controls.js").Values} values
 * @param {Element} form
 */
export async function checked(change, values, form) {
  await change.check?.(values);
  if (!form.isConnected) {
    throw new Objection("cancelled");
  }
}

/**
 * Unlike a refusal of the broker, a check can pass next time with the same values.
 * @param {Error} failure
 */
export function isFinal(failure) {
  return !(failure instanceof Objection);
}

/**
 * Whether a change that was refused for an old etag can be tried again.
 * @param {Change} change
 * @param {Error} failure
 * @param {import("./controls.js").Values} values
 */
export async function isRebased(change, failure, values) {
  return failure instanceof Failure && failure.reason === "ETAG_MISMATCH" && Boolean(await change.rebase?.(values));
}

/** @type {Record<string, string>} The brokers' messages for these reasons speak of request ids and of reading. */
const REASONS = {
  NO_PRIMARY,
  OUTCOME_UNKNOWN: "the brokers did not confirm it in time",
  EXPIRED: "the brokers did not get to it in time",
  ETAG_MISMATCH: "someone else has changed this meanwhile. Open the dialog again to see the new values"
};

/**
 * @param {Change} change
 * @param {Error} failure
 */
export function explanation(change, failure) {
  if (!(failure instanceof Failure)) {
    return failure.message;
  }
  const faults = failure.violations.map(({ field, description }) =>
    `“${fieldAt(change, field)?.label ?? spelledOut(field)}”: ${description}`);
  return change.explain?.(failure) || REASONS[failure.reason] || faults.join("; ") || failure.message;
}

/**
 * The names of the form's fields that a failure is about.
 * @param {Change} change
 * @param {Error & { fieldName?: string }} failure
 * @returns {string[]}
 */
export function faultyFields(change, failure) {
  const violations = failure instanceof Failure ? failure.violations : [];
  return [failure.fieldName, ...violations.map(({ field }) => fieldAt(change, field)?.name)]
    .flatMap((name) => name ?? []);
}

/**
 * @param {Change} change
 * @param {string} path of a field in the request, such as pool.routes[0].endpoint or pool_id
 */
function fieldAt(change, path) {
  const fields = /** @type {import("./controls.js").Field[]} */ ((change.fields ?? []).filter(Boolean));
  const parts = path.replace(/\[\d+]/g, "").replace(/_(.)/g, (all, letter) => letter.toUpperCase()).split(".");
  const names = [path, ...parts.slice(parts.length > 1 ? 1 : 0).reverse(), /(_id|\.name)$/.test(path) && "id"];
  return names.map((wanted) => fields.find(({ name }) => name === wanted)).find(Boolean);
}

/** @param {string} path */
function spelledOut(path) {
  const words = (path.split(".")[1] ?? path).replace(/\[\d+]/g, "").replaceAll("_", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}
