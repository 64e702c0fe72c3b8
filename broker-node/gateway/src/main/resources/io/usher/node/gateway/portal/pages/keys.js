// Keys that the browser or the device keeps for itself, and the keyboard of a phone or tablet.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { text } from "./texts.js";

/**
 * @typedef {object} Screen
 * @property {() => void} focusScreen
 * @property {(codes: string[]) => void} press
 * @property {(text: string) => Promise<void>} setClipboard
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

// The keys of a US keyboard other than letters, with their characters without and with Shift.
const US = {
  Digit1: "1!", Digit2: "2@", Digit3: "3#", Digit4: "4$", Digit5: "5%", Digit6: "6^", Digit7: "7&", Digit8: "8*",
  Digit9: "9(", Digit0: "0)", Minus: "-_", Equal: "=+", BracketLeft: "[{", BracketRight: "]}", Backslash: "\\|",
  Semicolon: ";:", Quote: "'\"", Backquote: "`~", Comma: ",<", Period: ".>", Slash: "/?", Space: " ", Enter: "\n"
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
  let typing = Promise.resolve();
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
    typing = typing.then(() => type(screen, before.length - same, after.slice(same)));
  });
}

/** @type {(screen: Screen, deleted: number, characters: string[]) => Promise<void>} */
async function type(screen, deleted, characters) {
  for (let left = deleted; left > 0; left--) {
    screen.press(["Backspace"]);
  }
  const keys = characters.map(keysFor);
  if (keys.every((codes) => codes.length > 0)) {
    keys.forEach((codes) => screen.press(codes));
  } else {
    await screen.setClipboard(characters.join(""));
    screen.press(["ControlLeft", "KeyV"]);
  }
}

/**
 * Returns no keys for a character that a US keyboard lacks.
 * @param {string} character
 */
function keysFor(character) {
  if (/^[a-zA-Z]$/.test(character)) {
    return [...character < "a" ? ["ShiftLeft"] : [], `Key${character.toUpperCase()}`];
  }
  const [code, characters] = Object.entries(US).find(([, both]) => both.includes(character)) ?? [];
  return code ? [...characters?.startsWith(character) ? [] : ["ShiftLeft"], code] : [];
}
