// The keyboard of the desktop's page: its settings, keys that the device keeps for itself, and a touch keyboard.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { setUpInputMethod } from "./input-method.js";
import { view } from "./ironrdp/text-field.js";
import { chordsFor } from "./layouts.js";
import { captureKeys, press, translator } from "./remote-keyboard.js";
import { text } from "./texts.js";
import { inOrder, releaseKeysInOrder, restoreClipboard, typeKey, typeText } from "./typing.js";

/** @type {Record<string, string[]>} with codes as in KeyboardEvent.code, or letters */
const SPECIAL = {
  "Ctrl+Alt+Del": ["ControlLeft", "AltLeft", "Delete"],
  "Alt+Tab": ["AltLeft", "Tab"],
  "Alt+F4": ["AltLeft", "F4"],
  ...Object.fromEntries([..."CVZWTN"].map((letter) => [`Ctrl+${letter}`, ["ControlLeft", letter.toLowerCase()]])),
  "Windows": ["MetaLeft"],
  "Esc": ["Escape"],
  "Tab": ["Tab"]
};
/** @type {Record<string, string>} */
const ARROWS = { "←": "ArrowLeft", "↑": "ArrowUp", "↓": "ArrowDown", "→": "ArrowRight" };

// What the field of the touch keyboard starts with, since Backspace in an empty field is not reported.
const FILLER = " ".repeat(200);

/** @param {() => void} focusScreen */
export function setUpKeys(focusScreen) {
  required("special-keys").append(...Object.entries(SPECIAL).map(([name, codes]) => {
    const key = element("button", {}, name.replace("Ctrl", text("ctrlKey")).replace("Del", text("deleteKey")));
    key.addEventListener("click", () => {
      required("menu").hidePopover();
      restoreClipboard();
      inOrder(() => press(codes.flatMap(inLayout)));
      focusScreen();
    });
    return key;
  }));
  // The menu stays open for these, since one press is rarely enough.
  required("arrow-keys").append(...Object.entries(ARROWS).map(([name, code]) => {
    const key = element("button", {}, name);
    key.addEventListener("click", () => inOrder(() => press([code])));
    return key;
  }));
  askBeforeKeysClose();
  setUpMacKeys();
  setUpTouchKeyboard();
  setUpInputMethod();
  captureKeys(view(), typeKey, releaseKeysInOrder);
}

/** @param {string} code or a letter, whose key depends on the host's layout */
function inLayout(code) {
  const { layout } = translator.settings;
  return code.length > 1 ? [code] : (layout && chordsFor(layout, code)?.[0]) || [`Key${code.toUpperCase()}`];
}

function setUpMacKeys() {
  const { settings } = translator;
  const choice = /** @type {HTMLInputElement} */ (required("mac-keys"));
  required("mac-keys-label").hidden = settings.platform !== "apple";
  choice.checked = Boolean(settings.hasMacKeys);
  choice.addEventListener("change", () => {
    localStorage.setItem("mac-keys", choice.checked ? "on" : "off");
    settings.hasMacKeys = choice.checked;
  });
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

/** Touch keyboards report text instead of keys, so the changes of a hidden field are typed. */
function setUpTouchKeyboard() {
  const field = /** @type {HTMLTextAreaElement} */ (required("typed"));
  let known = FILLER;
  required("touch-keyboard").hidden = navigator.maxTouchPoints === 0;
  required("touch-keyboard").addEventListener("click", () => {
    known = field.value = FILLER;
    field.focus();
  });
  field.addEventListener("input", () => {
    const [before, after] = [[...known], [...field.value]];
    known = field.value;
    const differs = before.findIndex((character, at) => character !== after[at]);
    const same = differs < 0 ? before.length : differs;
    before.slice(same).forEach(() => inOrder(() => press(["Backspace"])));
    for (const part of after.slice(same).join("").split(/(\n)/).filter(Boolean)) {
      if (part === "\n") {
        inOrder(() => press(["Enter"]));
      } else {
        typeText(part);
      }
    }
  });
}
