// Keeps Escape and the browser's Back button from discarding what was entered in a dialog.

const QUESTION = "Discard your changes?";

let listeners = new AbortController();

/**
 * Guards the dialog until it is opened for another form.
 * @param {HTMLDialogElement} dialog
 * @param {() => boolean} isEdited
 */
export function guardEdits(dialog, isEdited) {
  listeners.abort();
  listeners = new AbortController();
  // Captured, so that the page hears of a new address only if the dialog lets it.
  const options = { signal: listeners.signal, capture: true };
  const isAtRisk = () => dialog.open && isEdited();
  const escape = (/** @type {Event} */ event) => {
    if (isAtRisk()) {
      event.preventDefault();
      if (confirm(QUESTION)) {
        dialog.close();
      }
    }
  };
  // Browsers let a page refuse only the first of two cancel events, but any number of keys.
  addEventListener("keydown", (event) => event.key === "Escape" && escape(event), options);
  dialog.addEventListener("cancel", escape, options);
  addEventListener("hashchange", (event) => {
    if (isAtRisk() && !confirm(QUESTION)) {
      event.stopImmediatePropagation();
      history.pushState(null, "", event.oldURL);
      // A refresh may have begun to read the other page meanwhile.
      dispatchEvent(new Event("changed"));
    } else {
      dialog.close();
    }
  }, options);
  addEventListener("beforeunload", (event) => isAtRisk() && event.preventDefault(), options);
}
