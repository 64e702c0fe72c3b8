/*
 * Lets a text field stand in for the canvas.
 *
 * Defect: the element gives the focus to its canvas, for which browsers switch input methods off.
 * Remove when it handles composition events.
 */

// Importing element.js would make the page wait for the client before it shows anything.
export const view = () => /** @type {HTMLElement & { shadowRoot: ShadowRoot }} */ (
  document.querySelector("iron-remote-desktop"));

/** @param {HTMLElement} field gets the focus whenever the remote screen does */
export function focusInsteadOfCanvas(field) {
  const canvas = /** @type {HTMLCanvasElement} */ (view().shadowRoot.querySelector("canvas"));
  view().shadowRoot.append(field);
  canvas.removeAttribute("tabindex");
  canvas.focus = (options) => field.focus(options);
}
