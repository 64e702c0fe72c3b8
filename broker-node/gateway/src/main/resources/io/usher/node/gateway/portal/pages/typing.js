/*
 * Types text on the desktop. xrdp gets what its keyboard layout lacks through its clipboard, which takes a few round
 * trips, so the keys that the user presses meanwhile wait in a queue.
 */
import { isUsingClipboard } from "./files.js";
import { chordsFor } from "./layouts.js";
import { dismiss, notify } from "./notice.js";
import { press, releaseKeys, sendKey, translator } from "./remote-keyboard.js";
import { text } from "./texts.js";

/** @typedef {import("./ironrdp/remote-text.js").RemoteText} RemoteText */
/** @typedef {{ text: string } | { run(): unknown, isRelease?: boolean }} Job */

const TOPIC = "typing";
/** Keys with which copying or pasting can begin. */
const CLIPBOARD_KEYS = /^(Control|Meta|Alt|Insert|Delete|ContextMenu|F10)/;

/** @type {{ remote: RemoteText, isBlocked: boolean } | undefined} */
let connection;
/**
 * The first one is running. Each ends within seconds, and a failure empties the queue.
 * @type {Job[]}
 */
const queue = [];

/**
 * Types over a connection until it ends.
 * @param {RemoteText} remote
 * @param {{ blocked: string[], layout: string }} terms the resource's blocked transfers, and the host's keyboard layout
 * @param {AbortSignal} ended
 */
export function typeOver(remote, { blocked, layout }, ended) {
  translator.settings.layout = layout;
  connection = { remote, isBlocked: blocked.includes("clipboard_to_host") };
  remote.onReplaced = () => notify("replaced", text("charactersReplaced"));
  ended.addEventListener("abort", () => {
    connection = undefined;
    remote.close();
  });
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
 * @param {KeyboardEvent} event
 * @param {string} type
 */
export function typeKey(event, type = event.type) {
  const isRelease = type === "keyup";
  if (!isRelease && CLIPBOARD_KEYS.test(event.code)) {
    restoreClipboard();
  }
  const run = () => {
    const character = sendKey(event, type);
    return character && deliver(character);
  };
  enqueue({ run, isRelease });
}

/** For when the screen loses the focus, and so will not see the keys come up. */
export function releaseKeysInOrder() {
  enqueue({ run: releaseKeys, isRelease: true });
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
  if (!connection) {
    return "textNotSent";
  }
  const { remote, isBlocked } = connection;
  // The other layouts of Windows are not quite those of Linux.
  const { layout } = translator.settings;
  const chords = layout && (layout === "en-US" || !remote.takesUnicode) ? chordsFor(layout, typed) : undefined;
  if (chords) {
    chords.forEach(press);
  } else if (remote.takesUnicode) {
    releaseKeys();
    remote.typeUnicode(typed);
  } else if (isBlocked || isUsingClipboard()) {
    return isBlocked ? "textBlocked" : "textDuringTransfer";
  } else {
    const outcome = await remote.paste(typed, () => press(["ControlLeft", "KeyV"]));
    return { pasted: undefined, ignored: "textIgnored", unavailable: "textNotSent" }[outcome];
  }
  return undefined;
}
