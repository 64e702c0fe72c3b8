// Lets this computer's input method compose text for the desktop. All other keys go to the host as they are.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { focusInsteadOfCanvas } from "./ironrdp/text-field.js";
import { text } from "./texts.js";
import {
  correctModifiers, isModifier, keepKeyInOrder, releaseModifiers, restoreClipboard, tapKey, typeText
} from "./typing.js";

/** The keyCode of a key that an input method has taken. It is the only sign on the first key of a composition. */
const PROCESSED = 229;
/** These switch the input method, and would otherwise type what the host's layout has in their place. */
const MODE_KEYS = ["Hankaku", "Zenkaku", "ZenkakuHankaku", "KanjiMode", "HangulMode", "HanjaMode"];
/** What a dead key shows while it waits for its letter. */
const ACCENT = /^[`^~'"¨´¸°\u02c6-\u02dd]$/;

// Linux and macOS compose accents too, but the host does that itself: it gets a dead key and the next one as keys.
let followsDeadKey = false;
let isAccent = false;
/** The key that has begun a composition. Chromium on Linux reveals only afterwards that it is a dead key. */
let firstKey = "";
/** It also reports no modifier keys during a composition. */
let mayHaveMissedModifiers = false;

export function setUpInputMethod() {
  const field = /** @type {HTMLTextAreaElement} */ (element("textarea", {
    "part": "composition", "aria-label": text("yourSession"), "rows": 1, "wrap": "off", "autocapitalize": "none",
    "autocomplete": "off", "autocorrect": "off", "spellcheck": "false",
    // A touch keyboard has its button in the toolbar, and must not come up at every tap.
    "inputmode": matchMedia("(pointer: coarse)").matches ? "none" : "text"
  }));
  focusInsteadOfCanvas(field);
  setUpSwitch(field);
  field.addEventListener("keydown", (event) => field.readOnly ? keepKeyInOrder(event) : onKeyDown(event));
  field.addEventListener("keyup", onKeyUp);
  field.addEventListener("blur", releaseModifiers);
  field.addEventListener("paste", (event) => event.preventDefault());
  field.addEventListener("compositionupdate", ({ data }) => {
    if (firstKey && ACCENT.test(data)) {
      sendDeadKey();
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

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  const isModeKey = MODE_KEYS.includes(event.key);
  if (isModifier(event.code) && !isModeKey) {
    keepKeyInOrder(event);
    return;
  }
  const isProcessed = event.isComposing || event.keyCode === PROCESSED;
  mayHaveMissedModifiers ||= isProcessed;
  checkModifiers(event);
  const isDeadKey = event.key === "Dead" && (followsDeadKey || !event.isComposing);
  isAccent = isDeadKey || followsDeadKey;
  followsDeadKey = isDeadKey;
  firstKey = isProcessed && !event.isComposing && !isAccent ? event.code : "";
  if (!isProcessed && !isModeKey) {
    mayHaveMissedModifiers &&= event.shiftKey || event.ctrlKey || event.getModifierState("AltGraph");
    keepKeyInOrder(event);
    return;
  }
  event.stopPropagation();
  if (isAccent) {
    tapKey(event.code);
  }
}

/** @param {KeyboardEvent} event */
function onKeyUp(event) {
  if (event.key === "Dead" && firstKey && event.code === firstKey) {
    sendDeadKey();
  }
  isAccent &&= followsDeadKey;
  checkModifiers(event);
  keepKeyInOrder(event);
}

function sendDeadKey() {
  tapKey(firstKey);
  firstKey = "";
  isAccent = followsDeadKey = true;
}

/** @param {KeyboardEvent} event */
function checkModifiers(event) {
  if (mayHaveMissedModifiers) {
    correctModifiers(event);
  }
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
