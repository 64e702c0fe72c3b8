// Short messages over the desktop, at most one for each topic.
import { showMessage } from "./branding.js";
import { element } from "./dom.js";
import { required } from "./elements.js";
import { text } from "./texts.js";

/**
 * @typedef {object} Details
 * @property {boolean} [isError]
 * @property {number} [progress] from 0 to 1
 * @property {string} [detail] on the progress; screen readers do not announce its changes
 * @property {[string, () => void]} [action] label and effect of a button
 * @property {() => void} [onClose] makes closing the notice cancel what it is about
 */

/** @type {Map<string, HTMLElement>} */
const shown = new Map();

/**
 * Shows a message in place of the topic's previous one.
 * @param {string} topic
 * @param {string} message
 * @param {Details} [details]
 */
export function notify(topic, message, { isError, progress, detail = "", action, onClose } = {}) {
  const bar = shown.get(topic)?.querySelector("progress");
  // A button that is replaced under the pointer cannot be clicked.
  if (bar && progress !== undefined && shown.get(topic)?.firstChild?.firstChild?.textContent === message) {
    bar.value = progress;
    bar.nextElementSibling?.replaceChildren(detail);
    return;
  }
  dismiss(topic);
  const words = element("p", { role: isError ? "alert" : "status" });
  showMessage(words, message);
  const notice = element("div", { class: isError ? "message error" : "message" },
    words,
    progress === undefined ? "" : element("span", { class: "progress" },
      element("progress", { value: progress, "aria-label": message }), element("span", {}, detail)),
    action ? button("primary", ...action) : "",
    button("quiet", text(onClose ? "cancel" : "close"), () => {
      onClose?.();
      dismiss(topic);
    }));
  shown.set(topic, notice);
  required("messages").append(notice);
}

/** @param {string} topic */
export function dismiss(topic) {
  shown.get(topic)?.remove();
  shown.delete(topic);
}

/** @param {string} kept */
export function dismissAllExcept(kept) {
  [...shown.keys()].filter((topic) => topic !== kept).forEach(dismiss);
}

/** @type {(kind: string, label: string, onClick: () => void) => HTMLElement} */
function button(kind, label, onClick) {
  const made = element("button", { class: kind }, label);
  made.addEventListener("click", onClick);
  return made;
}
