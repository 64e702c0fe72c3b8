// Offers what the user has printed as a PDF.
import { dismiss, notify } from "./notice.js";
import { text } from "./texts.js";
import { LIMITS, MAX_BYTES, save } from "./transfers.js";

export const MAX_PRINTOUT_BYTES = MAX_BYTES;
const MAX_WAITING = 20;

/** @type {Map<string, number>} the sizes of the printouts in the page's memory, by topic */
const waiting = new Map();
let count = 0;

/**
 * @param {string} topic
 * @param {string} name
 * @param {{ onDownload(): void, onCancel(): void }} choices
 */
export function showPrintout(topic, name, { onDownload, onCancel }) {
  notify(topic, text("printed", { name }), { action: [text("downloadPdf"), onDownload], onClose: onCancel });
}

/**
 * Offers a printout that the page has received completely.
 * @param {Blob} pdf
 */
export function offerPrintout(pdf, name = `${text("printout")}.pdf`) {
  if (waiting.size >= MAX_WAITING || [...waiting.values()].reduce((sum, size) => sum + size, pdf.size) > MAX_BYTES) {
    refusePrintout("tooManyPrintouts");
    return;
  }
  const topic = `printout ${++count}`;
  waiting.set(topic, pdf.size);
  const onCancel = () => {
    waiting.delete(topic);
    dismiss(topic);
  };
  const onDownload = () => {
    save(pdf, name);
    onCancel();
  };
  showPrintout(topic, name, { onDownload, onCancel });
}

export function discardPrintouts() {
  waiting.forEach((_size, topic) => dismiss(topic));
  waiting.clear();
}

/** @param {"printBlocked" | "printTooLarge" | "printFailed" | "tooManyPrintouts"} reason */
export function refusePrintout(reason) {
  notify("printing", text(reason, LIMITS), { isError: true });
}
