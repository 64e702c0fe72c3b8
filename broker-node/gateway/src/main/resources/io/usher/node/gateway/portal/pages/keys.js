// Keys that the browser or the device keeps for itself, and the keyboard of a phone or tablet.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { setUpInputMethod } from "./input-method.js";
import { text } from "./texts.js";
import { inOrder, typeText } from "./typing.js";

/**
 * @typedef {object} Screen
 * @property {() => void} focusScreen
 * @property {(codes: string[]) => void} press
 */

/** @type {Record<string, string[]>} */
const SPECIAL = {
  "Ctrl+Alt+Del": ["ControlLeft", "AltLeft", "Delete"],
  "Alt+Tab": ["AltLeft", "Tab"],
  "Alt+F4": ["AltLeft", "F4"],
  "Ctrl+W": ["ControlLeft", "KeyW"],
  "Ctrl+T": ["ControlLeft", "KeyT"],
  "Ctrl+N": ["ControlLeft", "KeyN"],
  "Windows": ["MetaLeft"],
  "Esc": ["Escape"],
  "Tab": ["Tab"]
};

// What the field of the touch keyboard starts with, since Backspace in an empty field is not reported.
const FILLER = " ".repeat(200);

/** @param {Screen} screen */
export function setUpKeys(screen) {
  required("special-keys").append(...Object.entries(SPECIAL).map(([name, codes]) => {
    const key = element("button", {}, name.replace("Ctrl", text("ctrlKey")).replace("Del", text("deleteKey")));
    key.addEventListener("click", () => {
      required("menu").hidePopover();
      screen.press(codes);
      screen.focusScreen();
    });
    return key;
  }));
  askBeforeKeysClose();
  setUpTouchKeyboard(screen);
  setUpInputMethod();
}

/** Ctrl+W is meant for a window of the desktop. Links and the tab's own close button need no question. */
function askBeforeKeysClose() {
  let isHeld = false;
  for (const type of /** @type {const} */ (["keydown", "keyup", "pointermove"])) {
    addEventListener(type, ({ ctrlKey, metaKey }) => {
      isHeld = ctrlKey || metaKey;
    }, true);
  }
  addEventListener("beforeunload", (event) => isHeld && required("curtain").hidden && event.preventDefault());
}

/**
 * Touch keyboards report text instead of keys, and xrdp 0.9 takes only keys. So the desktop gets a US layout, and the
 * changes of a hidden field are typed on that.
 * @param {Screen} screen
 */
function setUpTouchKeyboard(screen) {
  const field = /** @type {HTMLTextAreaElement} */ (required("typed"));
  const layout = /** @type {HTMLSelectElement} */ (required("keyboard"));
  let known = FILLER;
  required("touch-keyboard").hidden = navigator.maxTouchPoints === 0;
  required("touch-keyboard").addEventListener("click", () => {
    layout.value = "en-US";
    layout.dispatchEvent(new Event("input"));
    known = field.value = FILLER;
    field.focus();
  });
  field.addEventListener("input", () => {
    const [before, after] = [[...known], [...field.value]];
    known = field.value;
    const differs = before.findIndex((character, at) => character !== after[at]);
    const same = differs < 0 ? before.length : differs;
    before.slice(same).forEach(() => inOrder(() => screen.press(["Backspace"])));
    if (after.length > same) {
      typeText(after.slice(same).join(""));
    }
  });
}
