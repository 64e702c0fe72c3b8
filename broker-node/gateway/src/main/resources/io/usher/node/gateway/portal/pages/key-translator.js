/*
 * Turns the keyboard events of a browser into input for the host. It knows neither the page nor the RDP client.
 *
 * Browsers lose and invent events of modifier and lock keys, but every event reports their true state. So those keys
 * are not passed on. Instead, the host is brought into the reported state before each other key or click.
 */
import { characterAt } from "./layouts.js";

/** @typedef {{ caps: boolean, num: boolean, scroll: boolean }} Locks */
/** @typedef {{ code: string, isDown: boolean } | { locks: Locks }} Input with codes as in KeyboardEvent.code */
/** @typedef {Pick<MouseEvent, "shiftKey" | "ctrlKey" | "altKey" | "metaKey" | "getModifierState">} Flags */
/** @typedef {Flags & Pick<KeyboardEvent, "code" | "key">} Key */
/**
 * @typedef {object} Settings
 * @property {"windows" | "apple" | "other"} platform
 * @property {string} [layout] of the host, if it is known
 * @property {boolean} [hasMacKeys] Cmd acts as Ctrl, and each key types the character that it does on the Mac
 */

const MODIFIER = /^(Shift|Control|Alt|Meta)(Left|Right)$/;
const LOCKS = ["CapsLock", "NumLock", "ScrollLock"];
/** What users commonly turn Caps Lock into. */
const REMAPPED = ["Escape", "Backspace"];
/** Windows reports no release for the keys that switch a Japanese or Korean input method. */
export const MODE_KEYS = ["Hankaku", "Zenkaku", "ZenkakuHankaku", "KanjiMode", "HangulMode", "HanjaMode",
  "Alphanumeric", "Hiragana", "Katakana"];

/** @param {Key} event */
export function isModifier({ code, key }) {
  return !MODE_KEYS.includes(key) && (MODIFIER.test(code) || MODIFIER.test(`${key}Left`) || key === "AltGraph");
}

export class KeyTranslator {
  /** @type {Settings} */
  settings;
  /** @type {Map<string, string>} the modifier keys that the user holds, with the modifier that each stands for */
  #held = new Map();
  /** @type {string | undefined} a modifier key that is held back until the next event shows what it is for */
  #pending;
  /** @type {Set<string>} the modifier keys that are down on the host */
  #modifiers = new Set();
  /** @type {Map<string, string>} the other keys that are down on the host, by the key that the user holds */
  #keys = new Map();
  /** @type {Locks | undefined} of the host, if they are known */
  #locks;

  /** @param {Settings} settings */
  constructor(settings) {
    this.settings = settings;
  }

  /**
   * @param {Key} event
   * @returns {Input[] | string} a character if the host's key in that position would type another one
   */
  keyDown(event) {
    const [code, { key }] = [codeOf(event), event];
    if (LOCKS.includes(key)) {
      return [];
    }
    this.#forgetReleased(event);
    if (isModifier(event)) {
      return this.#modifierDown(event);
    }
    this.#pending = undefined;
    if (isOnlyText(event) || this.#isMisplaced(event)) {
      return key;
    }
    const sent = code === "CapsLock" && REMAPPED.includes(key) ? key : code;
    const inputs = [...this.#keys.get(code) === sent ? [] : this.#keyUp(code),
      ...this.#setLocks(this.#reportedLocks(event)), ...this.#setModifiers(this.#wanted(event)), down(sent)];
    this.#keys.set(code, sent);
    // macOS reports no release for a key while Cmd is down.
    const isReleaseLost = this.settings.platform === "apple" && event.metaKey || MODE_KEYS.includes(key);
    return isReleaseLost ? [...inputs, ...this.#keyUp(code)] : inputs;
  }

  /**
   * @param {Key} event
   * @returns {Input[]}
   */
  keyUp(event) {
    const isTap = event.code === this.#pending;
    this.#pending = isTap ? undefined : this.#pending;
    const released = this.#held.get(event.code);
    this.#held.delete(event.code);
    this.#forgetReleased(event);
    // Never presses anything: the flags of a release can still include that key, or the false Ctrl.
    const kept = this.#wanted(event, released).filter((code) => this.#modifiers.has(code));
    const tap = isTap ? [down(event.code), up(event.code)] : [];
    return [...tap, ...this.#keyUp(codeOf(event)), ...this.#setModifiers(kept)];
  }

  /**
   * For a click or a turn of the wheel, which follows this input.
   * @param {Flags} event
   */
  pointer(event) {
    this.#forgetReleased(event);
    this.#pending = undefined;
    return this.#setModifiers(this.#wanted(event));
  }

  /**
   * Presses a key with exactly the given modifiers, whatever the user holds: Shift would change the meaning of Ctrl+V.
   * @param {string[]} codes the modifiers, and then the key
   * @returns {Input[]}
   */
  chord(codes) {
    const [before, key] = [[...this.#modifiers], codes[codes.length - 1]];
    const locks = this.#locks?.caps === false ? [] : this.#setLocks({ num: true, scroll: false, caps: false });
    return [...locks, ...this.#setModifiers(codes.slice(0, -1)), down(key), up(key),
      ...this.#setModifiers(before.filter((code) => codes.includes(code) && code !== key))];
  }

  /** For when releases will not be seen, or the state of the host is in doubt. */
  releaseAll() {
    this.#held.clear();
    this.#pending = undefined;
    this.#locks = undefined;
    return [...this.#releaseKeys(), ...this.#setModifiers([])];
  }

  /** @param {Key} event */
  #modifierDown(event) {
    const { code, key } = event;
    const { platform, hasMacKeys } = this.settings;
    // Linux calls Alt "Meta" while Shift is down, so the position counts where there is one.
    const modifier = key === "AltGraph" ? key : MODIFIER.exec(code)?.[1] ?? key;
    const isNew = !this.#held.has(code) && !this.#modifiers.has(code) && !this.#holdsAltGr();
    // Windows presses the left Ctrl before AltGr. Alt and Meta may begin a shortcut of this computer, such as Alt+Tab
    // or Delete on ChromeOS, and would then open a menu on the host.
    const isAmbiguous = platform === "windows" && code === "ControlLeft" || ["Alt", "Meta"].includes(modifier);
    this.#pending = isNew && isAmbiguous && !hasMacKeys && MODIFIER.test(code) ? code : undefined;
    this.#held.set(code, modifier);
    const released = platform === "apple" && modifier === "Meta" ? this.#releaseKeys() : [];
    // Option is Alt only with a key that types no character.
    const withheld = hasMacKeys ? "AltLeft" : this.#pending;
    const locks = this.#setLocks(this.#reportedLocks(event));
    const wanted = this.#wanted(event).filter((sent) => sent !== withheld || this.#modifiers.has(sent));
    return [...released, ...locks, ...this.#setModifiers(wanted)];
  }

  /** @param {Flags} event reveals lost releases, as that of one Shift key on Windows while the other is down */
  #forgetReleased(event) {
    const reported = reportedModifiers(event);
    for (const [code, modifier] of this.#held) {
      // Some events show AltGr as Ctrl and Alt.
      if (!reported.includes(modifier) && !(modifier === "AltGraph" && event.altKey)) {
        this.#held.delete(code);
      }
    }
  }

  /**
   * Returns the modifier keys that should be down on the host.
   * @param {Flags} event
   * @param {string} [released] a modifier that counts only if another of its keys is held
   */
  #wanted(event, released) {
    const { platform, hasMacKeys } = this.settings;
    const held = [...this.#held.values()];
    // Firefox also reports AltGraph for Option, and has done so for Ctrl with Alt.
    const reported = reportedModifiers(event).filter((modifier) => modifier !== released
      && (modifier !== "AltGraph" || platform !== "apple" && !(event.ctrlKey && event.altKey)));
    const active = new Set([...held, ...reported]);
    if (active.has("AltGraph") && platform === "windows") {
      active.delete("Control");
      active.delete("Alt");
    }
    const codes = [...active].flatMap((modifier) => this.#keysOf(modifier));
    return hasMacKeys ? codes.map((code) => code.replace("Meta", "Control").replace("AltRight", "AltLeft")) : codes;
  }

  /** @param {string} modifier */
  #keysOf(modifier) {
    if (modifier === "AltGraph") {
      return ["AltRight"];
    }
    const held = [...this.#held.keys()].filter((code) => MODIFIER.test(code) && this.#held.get(code) === modifier);
    return held.length > 0 ? held : [`${modifier}Left`];
  }

  /** @param {Key} event */
  #isMisplaced(event) {
    const { code, key, shiftKey, ctrlKey, altKey, metaKey } = event;
    const { platform, layout, hasMacKeys } = this.settings;
    if (!layout || [...key].length !== 1 || metaKey || code.startsWith("Numpad")) {
      return false;
    }
    const differs = (characterAt(layout, code, shiftKey, event.getModifierState("CapsLock")) ?? key) !== key;
    if (hasMacKeys) {
      return !ctrlKey && (altKey || differs);
    }
    // Windows takes Ctrl with Alt for AltGr.
    return platform === "windows" && ctrlKey && altKey && !this.#holdsAltGr() && differs && !/[a-z0-9]/i.test(key);
  }

  #holdsAltGr() {
    return [...this.#held.values()].includes("AltGraph");
  }

  /** @param {Key} event */
  #reportedLocks(event) {
    const { code, key, shiftKey } = event;
    // Macs have no Num Lock, and Windows hides the Shift with which a keypad key moves the cursor.
    const showsNumLock = /^Numpad(\d|Decimal)$/.test(code) && !shiftKey;
    const num = showsNumLock ? key.length === 1 : this.#locks?.num ?? true;
    return { caps: event.getModifierState("CapsLock"), num, scroll: event.getModifierState("ScrollLock") };
  }

  /**
   * @param {Locks} locks
   * @returns {Input[]}
   */
  #setLocks(locks) {
    const known = this.#locks;
    if (known && known.caps === locks.caps && known.num === locks.num && known.scroll === locks.scroll) {
      return [];
    }
    this.#locks = locks;
    // Hosts differ in which keys this event releases: MS-RDPBCGR 2.2.8.1.2.2.5.
    return [...this.#releaseKeys(), ...this.#setModifiers([]), { locks }];
  }

  /**
   * @param {string[]} codes
   * @returns {Input[]}
   */
  #setModifiers(codes) {
    const [before, after] = [this.#modifiers, new Set(codes)];
    this.#modifiers = after;
    return [...[...before].filter((code) => !after.has(code)).map(up),
      ...[...after].filter((code) => !before.has(code)).map(down)];
  }

  /**
   * @param {string} code
   * @returns {Input[]}
   */
  #keyUp(code) {
    const sent = this.#keys.get(code);
    this.#keys.delete(code);
    return sent === undefined ? [] : [up(sent)];
  }

  #releaseKeys() {
    return [...this.#keys.keys()].flatMap((code) => this.#keyUp(code));
  }
}

/** @param {Key} event of a password manager or an on-screen keyboard may name no key of a keyboard */
function lacksCode({ code }) {
  return !code || code === "Unidentified";
}

/** @param {Key} event */
function isOnlyText(event) {
  return lacksCode(event) && [...event.key].length === 1 && !event.ctrlKey && !event.metaKey;
}

/** @param {Key} event keys that type nothing, such as Enter, have their name as their code */
function codeOf(event) {
  return lacksCode(event) ? event.key.replace(/^[a-z]$/i, (letter) => `Key${letter.toUpperCase()}`) : event.code;
}

/** @param {Flags} event */
function reportedModifiers(event) {
  const { shiftKey: Shift, ctrlKey: Control, altKey: Alt, metaKey: Meta } = event;
  return Object.entries({ Control, Alt, Meta, Shift, AltGraph: event.getModifierState("AltGraph") })
    .flatMap(([modifier, isOn]) => isOn ? [modifier] : []);
}

/** @param {string} code */
const down = (code) => ({ code, isDown: true });
/** @param {string} code */
const up = (code) => ({ code, isDown: false });
