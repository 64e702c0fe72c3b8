/*
 * Types text on the desktop. xrdp gets it through its clipboard, which takes a few round trips, so the keys that the
 * user presses meanwhile wait in a queue.
 */
import { required } from "./elements.js";
import { isUsingClipboard } from "./files.js";
import { sendKey } from "./ironrdp/text-field.js";
import { dismiss, notify } from "./notice.js";
import { text } from "./texts.js";

/** @typedef {import("./ironrdp/remote-text.js").RemoteText} RemoteText */
/** @typedef {{ text: string } | { run(): unknown, isRelease?: boolean }} Job */

const TOPIC = "typing";
/** Keys with which copying or pasting can begin. */
const CLIPBOARD_KEYS = /^(Control|Meta|Alt|Insert|Delete|ContextMenu|F10)/;

// The keys of a US keyboard other than letters, with their characters without and with Shift.
const US = {
  Digit1: "1!", Digit2: "2@", Digit3: "3#", Digit4: "4$", Digit5: "5%", Digit6: "6^", Digit7: "7&", Digit8: "8*",
  Digit9: "9(", Digit0: "0)", Minus: "-_", Equal: "=+", BracketLeft: "[{", BracketRight: "]}", Backslash: "\\|",
  Semicolon: ";:", Quote: "'\"", Backquote: "`~", Comma: ",<", Period: ".>", Slash: "/?", Space: " ", Enter: "\n"
};

/** @type {{ remote: RemoteText, isBlocked: boolean } | undefined} */
let connection;
/**
 * The first one is running. Each ends within seconds, and a failure empties the queue.
 * @type {Job[]}
 */
const queue = [];
/**
 * The modifiers that the user holds down, as far as the host has been told.
 * @type {Set<string>}
 */
const modifiers = new Set();

/**
 * Types over a connection until it ends.
 * @param {RemoteText} remote
 * @param {string[]} blocked the resource's blocked transfers
 * @param {AbortSignal} ended
 */
export function typeOver(remote, blocked, ended) {
  connection = { remote, isBlocked: blocked.includes("clipboard_to_host") };
  remote.onReplaced = () => notify("replaced", text("charactersReplaced"));
  ended.addEventListener("abort", () => {
    connection = undefined;
    modifiers.clear();
    remote.close();
  });
}

/** @param {string} code */
export function isModifier(code) {
  return /^(Shift|Control|Alt|Meta)/.test(code);
}

/** @param {string} typed */
export function typeText(typed) {
  // Korean is confirmed syllable by syllable, which can be faster than the round trips.
  const last = queue.slice(1).findLast((job) => !("isRelease" in job && job.isRelease));
  if (last && "text" in last) {
    last.text += typed;
  } else {
    enqueue({ text: typed });
  }
}

/** @param {() => unknown} run is called when all earlier input has been sent; later input waits for its result */
export function inOrder(run) {
  enqueue({ run });
}

/**
 * Lets a key event go on to the RDP client, unless it would overtake text.
 * @param {KeyboardEvent} event
 */
export function keepKeyInOrder(event) {
  const { type, code, repeat } = event;
  const isRelease = type === "keyup";
  const track = () => isRelease ? modifiers.delete(code) : isModifier(code) && modifiers.add(code);
  if (!isRelease && CLIPBOARD_KEYS.test(code)) {
    restoreClipboard();
  }
  if (queue.length === 0) {
    track();
    return;
  }
  event.stopPropagation();
  event.preventDefault();
  const locks = ["CapsLock", "NumLock", "ScrollLock"].map((lock) => [`modifier${lock}`, event.getModifierState(lock)]);
  const run = () => {
    track();
    sendKey(type, { code, repeat, ...Object.fromEntries(locks) });
  };
  enqueue({ run, isRelease });
}

/** @param {string} code is pressed and released, with the modifiers that are held */
export function tapKey(code) {
  inOrder(() => ["keydown", "keyup"].forEach((type) => sendKey(type, { code })));
}

/** @param {KeyboardEvent} event says which modifiers are really held */
export function correctModifiers(event) {
  // Windows presses Ctrl along with AltGr.
  const altGr = event.getModifierState("AltGraph");
  const held = { Shift: event.shiftKey, Control: event.ctrlKey || altGr, Alt: event.altKey || altGr };
  const run = () => {
    Object.entries(held).flatMap(([name, isHeld]) => isHeld ? [] : [`${name}Left`, `${name}Right`])
      .forEach((code) => modifiers.delete(code) && sendKey("keyup", { code }));
    if (held.Shift && !modifiers.has("ShiftLeft") && !modifiers.has("ShiftRight")) {
      modifiers.add("ShiftLeft");
      sendKey("keydown", { code: "ShiftLeft" });
    }
  };
  enqueue({ run, isRelease: true });
}

/** For when the screen loses the focus, and so will not see the keys come up. */
export function releaseModifiers() {
  if (queue.length === 0) {
    modifiers.clear();
    return;
  }
  const run = () => {
    modifiers.forEach((code) => sendKey("keyup", { code }));
    modifiers.clear();
  };
  enqueue({ run, isRelease: true });
}

/** Called only when the user may need the clipboard, since an application may read typed text more than once. */
export function restoreClipboard() {
  if (queue.length > 0 || connection?.remote.isBorrowed) {
    inOrder(() => isUsingClipboard() || connection?.remote.restore());
  }
}

/** @param {Job} job */
async function enqueue(job) {
  if (queue.push(job) > 1) {
    return;
  }
  for (; queue.length > 0; queue.shift()) {
    const [next] = queue;
    try {
      await ("text" in next ? deliver(next.text) : next.run());
    } catch (error) {
      // The keyboard has to go on working.
      reportError(error);
    }
  }
}

/** @param {string} typed */
async function deliver(typed) {
  const failure = await send(typed);
  if (failure) {
    notify(TOPIC, text(failure), { isError: true });
    // An Enter that follows would confirm a line that lacks the text.
    queue.push(...queue.splice(1).filter((job) => "run" in job && job.isRelease));
  } else {
    dismiss(TOPIC);
  }
}

/**
 * Resolves with the key of a message if the text has not arrived.
 * @param {string} typed
 */
async function send(typed) {
  const keys = [...typed].map(keysFor);
  if (!connection) {
    return "textNotSent";
  }
  const { remote, isBlocked } = connection;
  if (/** @type {HTMLSelectElement} */ (required("keyboard")).value === "en-US" && keys.every(({ length }) => length)) {
    keys.forEach(pressAlone);
  } else if (remote.takesUnicode) {
    remote.typeUnicode(typed);
  } else if (isBlocked || isUsingClipboard()) {
    return isBlocked ? "textBlocked" : "textDuringTransfer";
  } else {
    const outcome = await remote.paste(typed, () => pressAlone(["ControlLeft", "KeyV"]));
    return { pasted: undefined, ignored: "textIgnored", unavailable: "textNotSent" }[outcome];
  }
  return undefined;
}

/**
 * Presses keys together, without the modifiers that the user holds: Shift would turn Ctrl+V into another command.
 * @param {string[]} codes
 */
function pressAlone(codes) {
  modifiers.forEach((code) => sendKey("keyup", { code }));
  codes.forEach((code) => sendKey("keydown", { code }));
  [...codes].reverse().forEach((code) => sendKey("keyup", { code }));
  modifiers.forEach((code) => sendKey("keydown", { code }));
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
