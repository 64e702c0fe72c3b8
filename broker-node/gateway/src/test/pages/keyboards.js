/*
 * Keyboards as browsers report them, and a host that keeps track of its keys. The sources are MDN's pages on
 * KeyboardEvent, the UI Events specification, and the workarounds that noVNC documents. No real device was recorded.
 */
const FLAGS = { S: "shiftKey", C: "ctrlKey", A: "altKey", M: "metaKey" };
const STATES = { G: "AltGraph", L: "CapsLock", N: "NumLock" };

/*
 * Reads events such as "+KeyQ:@:GL -KeyQ:@:GL click::C blur": down or up, code, key and flags. The flags are Shift,
 * Ctrl, Alt, Meta, AltGraph, Caps Lock and Num Lock. "~" is down and up. The key defaults to the code without its side.
 */
export function parseEvents(script) {
  return script.trim().split(/\s+/).flatMap((word) => {
    const [, sign, code, key, flags = ""] = /^([-+~]?)(\w+)(?::([^:]*)(?::(\w*))?)?$/.exec(word);
    const init = { code, key: key || code.replace(/(?<=Shift|Control|Alt|Meta)(Left|Right)$/, "") };
    Object.entries(FLAGS).forEach(([letter, name]) => init[name] = flags.includes(letter));
    Object.entries(STATES).forEach(([letter, name]) => init[`modifier${name}`] = flags.includes(letter));
    const types = { "+": ["keydown"], "-": ["keyup"], "~": ["keydown", "keyup"], "": [code] }[sign];
    return types.map((type) => ({ type, ...init }));
  });
}

// The rows: what is typed, the host's layout, the browsers that report it so, the events, and what the host acts on.
export const WINDOWS = [
  ["Caps Lock on and off", "en-US", "Chromium, Firefox",
    "~CapsLock::L ~KeyA:A:L ~CapsLock ~KeyA:a", "caps:KeyA KeyA"],
  ["@ and then a letter", "de", "Chromium, Firefox",
    "+ControlLeft::C +AltRight:AltGraph:G ~KeyQ:@:G -ControlLeft::G -AltRight:AltGraph ~KeyQ:q", "AltRight+KeyQ KeyQ"],
  ["@ with Ctrl and Alt in the flags", "de", "Firefox before 61",
    "+ControlLeft::C +AltRight:AltGraph:CAG ~KeyQ:@:CAG -ControlLeft::A -AltRight:AltGraph", "AltRight+KeyQ"],
  ["€ with Caps Lock", "de", "Chromium, Firefox",
    "~CapsLock::L +ControlLeft::CL +AltRight:AltGraph:GL ~KeyE:€:GL -ControlLeft::GL -AltRight:AltGraph:L ~KeyE:E:L",
    "caps:AltRight+KeyE caps:KeyE"],
  ["@ after AltGr has repeated", "fr", "Chromium, Firefox",
    `+ControlLeft::C +AltRight:AltGraph:G +ControlLeft::CA +AltRight:AltGraph:G ~Digit0:@:G -AltRight:AltGraph:C
      -ControlLeft ~KeyQ:a`, "AltRight+Digit0 KeyQ"],
  ["@ with Ctrl and Alt", "de", "Chromium",
    "+ControlLeft::C +AltLeft::CA ~KeyQ:@:G -AltLeft::C -ControlLeft", "ControlLeft AltRight+KeyQ"],
  ["@ with Ctrl and Alt", "fr", "Firefox",
    "+ControlLeft::C +AltLeft::CA ~Digit0:@:CA -AltLeft::C -ControlLeft", "ControlLeft AltRight+Digit0"],
  ["Ctrl+Alt+T", "de", "Chromium, Firefox",
    "+ControlLeft::C +AltLeft::CA ~KeyT:t:CA -AltLeft::C -ControlLeft", "AltLeft+ControlLeft+KeyT"],
  ["Ctrl with the right Alt", "en-US", "Chromium, Firefox",
    "+ControlLeft::C +AltRight::CA ~End::CA -AltRight::C -ControlLeft", "AltRight+ControlLeft+End"],
  ["Ctrl+C, a click with Ctrl, and Ctrl alone", "fr", "Chromium, Firefox",
    "+ControlLeft::C ~KeyC:c:C -ControlLeft +ControlLeft::C click::C -ControlLeft +ControlLeft::C -ControlLeft",
    "ControlLeft+KeyC ControlLeft+click ControlLeft"],
  ["both Shift keys, with one release", "en-US", "Chromium, Firefox",
    "+ShiftLeft::S +ShiftRight::S ~KeyA:A:S -ShiftRight ~KeyA:a", "ShiftLeft+ShiftRight+KeyA KeyA"],
  ["Alt+Tab away and back", "en-US", "Chromium, Firefox", "+AltLeft::A blur -AltLeft ~KeyF:f", "KeyF"],
  ["Alt alone, and the Windows key with E", "de", "Chromium, Firefox",
    "+AltLeft::A -AltLeft +MetaLeft::M ~KeyE:e:M -MetaLeft", "AltLeft MetaLeft+KeyE"],
  ["a capital with AltGr", "de", "Chromium, Firefox",
    `+ShiftLeft::S +ControlLeft::SC +AltRight:AltGraph:SG ~Minus:ẞ:SG -ControlLeft::SG -AltRight:AltGraph:S
      -ShiftLeft`, "AltRight+ShiftLeft+Minus"],
  ["Caps Lock in another window", "de", "Chromium, Firefox", "~KeyA:a blur ~KeyA:A:L", "KeyA caps:KeyA"],
  ["the keypad, and Home on it", "de", "Chromium, Firefox",
    "~Numpad7:7:N ~NumLock ~Numpad7:Home ~NumLock::N ~NumpadDecimal:,:N", "Numpad7 cursor:Numpad7 NumpadDecimal"]
];

export const MAC = [
  ["Cmd+C and Cmd+V, whose keys never come up", "en-US", "Chromium, Firefox, Safari",
    "+MetaLeft::M +KeyC:c:M +KeyV:v:M -MetaLeft ~KeyA:a", "ControlLeft+KeyC ControlLeft+KeyV KeyA"],
  ["Cmd+Shift+Z", "de", "Chromium, Firefox, Safari",
    "+MetaRight::M +ShiftLeft::MS +KeyY:z:MS -ShiftLeft::M -MetaRight", "ControlRight+ShiftLeft+KeyY"],
  ["a key that comes up unseen under Cmd", "en-US", "Chromium, Firefox, Safari",
    "+KeyA:a +MetaLeft::M click::M -MetaLeft", "KeyA ControlLeft+click"],
  ["Caps Lock, down for on and up for off", "fr", "Chromium, Safari",
    "+CapsLock::L ~KeyQ:A:L -CapsLock ~KeyQ:a", "caps:KeyQ KeyQ"],
  ["Caps Lock, down for each change", "en-US", "Firefox", "+CapsLock::L ~KeyA:A:L +CapsLock ~KeyA:a", "caps:KeyA KeyA"],
  ["a capital with Caps Lock and Shift", "en-US", "Chromium, Firefox, Safari",
    "+CapsLock::L +ShiftLeft::SL ~KeyA:A:SL -ShiftLeft::L ~KeyB:B:L", "ShiftLeft ShiftLeft+KeyA caps:KeyB"],
  ["@ and a backslash with Option", "de", "Chromium, Safari",
    "+AltLeft::A ~KeyL:@:A +ShiftLeft::AS ~Digit7:\\:AS -ShiftLeft::A -AltLeft",
    "AltRight+KeyQ ShiftLeft AltRight+Minus"],
  ["a brace with Option", "fr", "Firefox", "+AltRight::AG ~Digit5:{:AG -AltRight", "AltRight+Digit4"],
  ["a character that the host's layout lacks", "en-US", "Chromium, Firefox, Safari",
    "+AltLeft::A ~KeyS:ß:A -AltLeft", "text:ß"],
  ["Option+Left", "en-US", "Firefox", "+AltRight::AG ~ArrowLeft::AG -AltRight", "AltLeft+ArrowLeft"],
  ["keys that a PC has elsewhere", "fr", "Chromium, Firefox, Safari",
    "~Digit8:! ~Equal:- ~Backquote:< ~KeyQ:a", "Slash Digit6 IntlBackslash KeyQ"],
  ["the keypad, which has no Num Lock", "en-US", "Chromium, Firefox, Safari", "~Numpad7:7", "Numpad7"],
  ["Cmd+Tab away and back", "en-US", "Chromium, Firefox, Safari", "+MetaLeft::M blur ~KeyQ:q", "ControlLeft KeyQ"]
];

export const LINUX = [
  ["Caps Lock, whose own events lag behind", "en-US", "Chromium, Firefox",
    "+CapsLock -CapsLock::L ~KeyA:A:L ~CapsLock::L ~KeyA:a", "caps:KeyA KeyA"],
  ["@", "de", "Chromium, Firefox", "+AltRight:AltGraph ~KeyQ:@:G -AltRight:AltGraph:G ~KeyQ:q", "AltRight+KeyQ KeyQ"],
  ["a dead key", "fr", "Firefox", "~BracketLeft:Dead ~KeyE:ê", "BracketLeft KeyE"],
  ["Alt, which is called Meta under Shift", "en-US", "Chromium, Firefox",
    "+ShiftLeft::S +AltLeft:Meta:S ~Tab::SA -AltLeft:Meta:SA -ShiftLeft ~KeyA:a", "AltLeft+ShiftLeft+Tab KeyA"],
  ["Caps Lock turned into Ctrl, or Escape", "en-US", "Chromium, Firefox",
    "+CapsLock:Control:C ~KeyA:a:C -CapsLock:Control ~CapsLock:Escape", "ControlLeft+KeyA Escape"],
  ["Shift that went down in another window", "fr", "Chromium, Firefox", "~Digit1:1:S -ShiftLeft", "ShiftLeft+Digit1"],
  ["a key that repeats", "en-US", "Chromium, Firefox", "+KeyA:a +KeyA:a -KeyA:a", "KeyA KeyA"]
];

export const CHROME_OS = [
  ["Caps Lock by Alt and the launcher key", "en-US", "Chromium",
    "+AltLeft::A -AltLeft::L ~KeyA:A:L", "AltLeft caps:KeyA"],
  ["Delete by the launcher key and Backspace", "fr", "Chromium", "+MetaLeft::M ~Delete -MetaLeft", "Delete"],
  ["@", "de", "Chromium", "+AltRight:AltGraph:G ~KeyQ:@:G -AltRight:AltGraph", "AltRight+KeyQ"]
];
