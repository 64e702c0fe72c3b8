/*
 * The scancode of each KeyboardEvent.code. Extended keys have the prefix 0xe0.
 *
 * Defect: IronRDP uses its table only for the key events that it handles itself.
 * Remove when it has a call that presses any key.
 */

/** @param {string} keys */
const letters = (keys) => [...keys].map((key) => `Key${key}`).join(" ");

/** @type {[number, string][]} keys with consecutive scancodes, after the first of these */
const RUNS = [
  [0x01, "Escape Digit1 Digit2 Digit3 Digit4 Digit5 Digit6 Digit7 Digit8 Digit9 Digit0 Minus Equal Backspace"],
  [0x0f, `Tab ${letters("QWERTYUIOP")} BracketLeft BracketRight Enter`],
  [0x1d, `ControlLeft ${letters("ASDFGHJKL")} Semicolon Quote Backquote`],
  [0x2a, `ShiftLeft Backslash ${letters("ZXCVBNM")} Comma Period Slash ShiftRight`],
  [0x37, "NumpadMultiply AltLeft Space CapsLock F1 F2 F3 F4 F5 F6 F7 F8 F9 F10 NumLock ScrollLock"],
  [0x47, "Numpad7 Numpad8 Numpad9 NumpadSubtract Numpad4 Numpad5 Numpad6 NumpadAdd Numpad1 Numpad2 Numpad3"],
  [0x52, "Numpad0 NumpadDecimal"],
  [0x56, "IntlBackslash F11 F12 NumpadEqual"],
  [0x64, "F13 F14 F15 F16 F17 F18 F19 F20 F21 F22 F23"],
  [0x70, "KanaMode Lang2 Lang1 IntlRo"],
  [0x76, "F24"], [0x79, "Convert"], [0x7b, "NonConvert"], [0x7d, "IntlYen NumpadComma"],
  [0xe010, "MediaTrackPrevious"], [0xe019, "MediaTrackNext"], [0xe01c, "NumpadEnter ControlRight"],
  [0xe020, "AudioVolumeMute LaunchApp2 MediaPlayPause"], [0xe024, "MediaStop"],
  [0xe02e, "AudioVolumeDown"], [0xe030, "AudioVolumeUp"], [0xe032, "BrowserHome"],
  [0xe035, "NumpadDivide"], [0xe037, "PrintScreen AltRight"],
  [0xe046, "Pause Home ArrowUp PageUp"], [0xe04b, "ArrowLeft"], [0xe04d, "ArrowRight"],
  [0xe04f, "End ArrowDown PageDown Insert Delete"],
  [0xe05b, "MetaLeft MetaRight ContextMenu"],
  [0xe065, "BrowserSearch BrowserFavorites BrowserRefresh BrowserStop BrowserForward BrowserBack"]
];

export const SCANCODES = new Map(
  RUNS.flatMap(([first, codes]) => codes.split(" ").map((code, offset) => [code, first + offset])));
