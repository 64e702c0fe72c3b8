// Tells the user of a tab that its desktop does not keep files.
import { text } from "./texts.js";

let deletesFiles = false;

/** @param {{ deletesFiles?: boolean }} seat that the tab is about to show */
export function noteDisposable(seat) {
  deletesFiles = Boolean(seat.deletesFiles);
}

/**
 * Adds the warning to a sentence, if it applies.
 * @param {string} sentence
 */
export function warned(sentence, applies = deletesFiles) {
  return applies ? `${sentence} ${text("filesDeleted")}` : sentence;
}
