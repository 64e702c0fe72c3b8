// Lets this computer's input method compose text for the desktop. All other keys go to the host as they are.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { focusInsteadOfCanvas } from "./ironrdp/text-field.js";
import { MODE_KEYS, isModifier } from "./key-translator.js";
import { translator } from "./remote-keyboard.js";
import { text } from "./texts.js";
import { restoreClipboard, typeKey, typeText } from "./typing.js";

/** The keyCode of a key that an input method has taken. It is the only sign on the first key of a composition. */
const PROCESSED = 229;
/** What a dead key shows while it waits for its letter. */
const ACCENT = /^[`^~'"¨´¸°\u02c6-\u02dd]$/;

// Linux composes accents too, but the host does that itself: it gets a dead key and the next one as keys.
let followsDeadKey = false;
let isAccent = false;
/**
 * The key that has begun a composition. Chromium on Linux reveals only afterwards that it is a dead key.
 * @type {KeyboardEvent | undefined}
 */
let firstKey;

export function setUpInputMethod() {
  const field = /** @type {HTMLTextAreaElement} */ (element("textarea", {
    "part": "composition", "aria-label": text("yourSession"), "rows": 1, "wrap": "off", "autocapitalize": "none",
    "autocomplete": "off", "autocorrect": "off", "spellcheck": "false",
    // A touch keyboard has its button in the toolbar, and must not come up at every tap.
    "inputmode": matchMedia("(pointer: coarse)").matches ? "none" : "text"
  }));
  focusInsteadOfCanvas(field);
  setUpSwitch(field);
  field.addEventListener("keydown", (event) => field.readOnly || onKeyDown(event));
  field.addEventListener("keyup", onKeyUp);
  field.addEventListener("paste", (event) => event.preventDefault());
  field.addEventListener("compositionupdate", ({ data }) => {
    if (firstKey && ACCENT.test(data)) {
      sendDeadKey(firstKey);
    }
    field.part.toggle("composing", !isAccent);
  });
  field.addEventListener("compositionend", () => commit(field));
  // Emoji pickers and dictation insert text without a composition.
  field.addEventListener("input", (event) => /** @type {InputEvent} */ (event).isComposing || commit(field));
  addEventListener("pointerdown", ({ clientX, clientY }) => {
    restoreClipboard();
    // The page cannot know where the remote caret is. The last click is usually near it.
    field.style.setProperty("--x", `${clientX}px`);
    field.style.setProperty("--y", `${clientY}px`);
  }, true);
}

/**
 * Users of an input method on the host need every key there. Browsers compose nothing in a read-only field.
 * @param {HTMLTextAreaElement} field
 */
function setUpSwitch(field) {
  const isLocal = /** @type {HTMLInputElement} */ (required("input-method"));
  field.readOnly = localStorage.getItem("input-method") === "remote";
  isLocal.checked = !field.readOnly;
  isLocal.addEventListener("change", () => {
    localStorage.setItem("input-method", isLocal.checked ? "local" : "remote");
    field.readOnly = !isLocal.checked;
  });
}

/** @param {KeyboardEvent} event goes on to the host, unless it is for this computer's input method */
function onKeyDown(event) {
  if (isModifier(event)) {
    return;
  }
  const isProcessed = event.isComposing || event.keyCode === PROCESSED;
  // The dead keys of a Mac are not where the host has its own.
  const hostHasDeadKeys = !translator.settings.hasMacKeys;
  const isDeadKey = hostHasDeadKeys && event.key === "Dead" && (followsDeadKey || !event.isComposing);
  isAccent = isDeadKey || followsDeadKey;
  followsDeadKey = isDeadKey;
  firstKey = hostHasDeadKeys && isProcessed && !event.isComposing && !isAccent ? event : undefined;
  // A mode key would type what the host's layout has in its place.
  if (isProcessed || MODE_KEYS.includes(event.key) || event.key === "Dead" && !hostHasDeadKeys) {
    event.stopPropagation();
    if (isAccent) {
      tap(event);
    }
  }
}

/** @param {KeyboardEvent} event */
function onKeyUp(event) {
  if (event.key === "Dead" && event.code === firstKey?.code) {
    sendDeadKey(firstKey);
  }
  isAccent &&= followsDeadKey;
}

/** @param {KeyboardEvent} event */
function sendDeadKey(event) {
  tap(event);
  firstKey = undefined;
  isAccent = followsDeadKey = true;
}

/** @param {KeyboardEvent} event */
function tap(event) {
  typeKey(event, "keydown");
  typeKey(event, "keyup");
}

/** @param {HTMLTextAreaElement} field */
function commit(field) {
  const { value } = field;
  field.part.remove("composing");
  if (value) {
    field.value = "";
    if (!isAccent) {
      typeText(value);
    }
  }
}
