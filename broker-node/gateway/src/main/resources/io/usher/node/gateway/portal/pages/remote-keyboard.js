// Connects the page's keyboard events to the host.
import { onInputReset, sendInput } from "./ironrdp/input.js";
import { KeyTranslator } from "./key-translator.js";

// An iPad calls itself a Mac, and has a Mac's keyboard.
const IS_APPLE = /^(Mac|iP)/.test(navigator.platform);

export const translator = new KeyTranslator({
  platform: IS_APPLE ? "apple" : navigator.platform.startsWith("Win") ? "windows" : "other",
  hasMacKeys: IS_APPLE && localStorage.getItem("mac-keys") !== "off"
});

/**
 * @param {Element} screen has the focus while keys are meant for the host
 * @param {(event: KeyboardEvent) => void} onKey
 * @param {() => void} onBlur
 */
export function captureKeys(screen, onKey = sendKey, onBlur = releaseKeys) {
  for (const type of ["keydown", "keyup"]) {
    screen.addEventListener(type, (event) => {
      event.stopPropagation();
      event.preventDefault();
      onKey(/** @type {KeyboardEvent} */ (event));
    });
  }
  // Before the RDP client sends the click.
  for (const type of ["mousedown", "mouseup", "wheel"]) {
    screen.addEventListener(type, (event) => sendInput(translator.pointer(/** @type {MouseEvent} */ (event))),
      { capture: true, passive: true });
  }
  screen.addEventListener("focusout", onBlur);
  onInputReset(releaseKeys);
}

/**
 * Returns the key's character if that has to be typed in another way.
 * @param {KeyboardEvent} event
 * @param {string} type
 */
export function sendKey(event, type = event.type) {
  const translated = type === "keydown" ? translator.keyDown(event) : translator.keyUp(event);
  if (typeof translated === "string") {
    return translated;
  }
  sendInput(translated);
  return undefined;
}

/** @param {string[]} codes modifiers and a key, as in KeyboardEvent.code */
export function press(codes) {
  sendInput(translator.chord(codes));
}

export function releaseKeys() {
  sendInput(translator.releaseAll());
}
