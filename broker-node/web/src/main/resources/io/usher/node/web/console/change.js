// The description of a change, which dialog.js carries out, and its optional hooks.
import { Failure } from "./api.js";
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
 * @property {(answer: any) => unknown[]} [verdict] makes sentences from the answer to the dry run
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
 * @param {Change} change
 * @param {Error} failure
 */
export function explanation(change, failure) {
  return failure instanceof Failure && change.explain?.(failure) || failure.message;
}
