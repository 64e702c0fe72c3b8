// What a change does, as the broker's dry run lists it, and the box that confirms it. See dialog.js.
import { element } from "./dom.js";
import { sentence } from "./words.js";

/** @typedef {{ kind: string, description: string, needsConfirmation: boolean }} Consequence */
/** @typedef {{ header?: { consequences?: Consequence[] } } | null} Answer */

const isIneffective = (/** @type {Consequence} */ { kind }) => kind === "KIND_INEFFECTIVE";
const standsOut = (/** @type {Consequence} */ one) => one.needsConfirmation || isIneffective(one);

/** @param {Answer} answer null for a change that has no dry run */
function consequencesOf(answer) {
  return answer?.header?.consequences ?? [];
}

/** @param {Answer} answer */
function isGrave(answer) {
  return consequencesOf(answer).some(standsOut);
}

/**
 * The level, the headline and the further lines of the verdict on a dry run.
 * @param {Answer} answer
 * @param {unknown[]} [remarks] those of the form
 */
export function verdictOn(answer, remarks = []) {
  const lines = consequencesOf(answer).map((one) => {
    const text = sentence(`this change ${one.description}`);
    return standsOut(one) ? element("strong", null, text) : text;
  });
  const doubt = consequencesOf(answer).some(isIneffective) ? "would not work as intended" : "needs your confirmation";
  const headline = isGrave(answer)
    ? ["warning", `This change ${doubt}. Nothing has changed yet.`]
    : ["good", "Dry run passed. Nothing has changed yet."];
  return [...answer ? headline : ["notice", "This change has no dry run."], [...lines, ...remarks]];
}

/**
 * Enables the dialog's button, at once or when a box is ticked, and returns the request that it sends.
 * @param {object} request
 * @param {Answer} answer
 * @param {{ consent: Element, confirm: HTMLButtonElement }} dialog the place for the box, and the button
 */
export function offerToSend(request, answer, { consent, confirm }) {
  confirm.disabled = isGrave(answer);
  if (!isGrave(answer)) {
    return request;
  }
  const box = /** @type {HTMLInputElement} */ (element("input", { type: "checkbox" }));
  box.addEventListener("input", (event) => {
    // For the form, any input is an edit that needs a new dry run.
    event.stopPropagation();
    confirm.disabled = !box.checked;
  });
  consent.replaceChildren(element("label", null, box, "I accept these consequences"));
  return { ...request, confirm: true };
}
