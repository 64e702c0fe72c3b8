/*
 * The clipboard where the page may not read it at will: in Firefox, and in Chromium until the user allows that. Pasting
 * and copying by key need no permission. Otherwise the RDP client keeps both clipboards in step, with some help.
 */
import { pause } from "./api.js";
import { required } from "./elements.js";
import { isUsingClipboard } from "./files.js";
import { dismiss, notify } from "./notice.js";
import { press, translator } from "./remote-keyboard.js";
import { language, text } from "./texts.js";
import { formatSize } from "./transfers.js";
import { inOrder, restoreClipboard } from "./typing.js";

/**
 * @typedef {object} Screen
 * @property {boolean} followsClipboard
 * @property {() => boolean} hasFocus
 * @property {() => void} focusScreen
 * @property {any} client
 */

const REFUSAL = "clipboard refusal";

/** @type {import("./ironrdp/remote-text.js").RemoteText | undefined} that of the latest connection */
let remote;
/**
 * The text that the desktop has got from this computer.
 * @type {string | undefined}
 */
let sent;
// This computer's clipboard can change only while the user is in another window.
let isDesktopNewer = false;

/** @param {Screen} screen */
export function setUpClipboard(screen) {
  const { client } = screen;
  onClick("paste", client.sendClipboardData, screen);
  onClick("copy", client.saveRemoteClipboardData, screen);
  client.onClipboardRemoteUpdateCallback(() => {
    // Browsers allow this shortly after a key or a click, such as the one that has copied.
    client.saveRemoteClipboardData().then(() => showCopyButton(false), () => showCopyButton(true));
  });
  addEventListener("blur", () => {
    isDesktopNewer = false;
  });
  addEventListener("focus", () => screen.followsClipboard && inOrder(catchUp));
  addEventListener("keydown", (event) => {
    if (!screen.followsClipboard && screen.hasFocus() && isPaste(event) && !isDesktopNewer && !isUsingClipboard()) {
      // The client would keep the browser from pasting.
      event.stopPropagation();
      pasteNext(event);
    }
  }, true);
}

/**
 * Shares the clipboard over a new connection.
 * @param {Pick<import("./ironrdp/connection.js").Connection, "text" | "helper">} host
 * @param {{ session: string, blocked: string[] }} terms
 */
export function shareClipboard({ text: connection, helper }, { session, blocked }) {
  remote = connection;
  required("paste").hidden = blocked.includes("clipboard_to_host");
  helper.onClipboard = () => connection.useHelper(helper);
  connection.terms = {
    session,
    mayPaste: !blocked.includes("clipboard_to_host"),
    mayCopy: !blocked.includes("clipboard_from_host"),
    onDesktopCopy: keepDesktopClipboard,
    onBusy(done) {
      dismiss(REFUSAL);
      inOrder(() => done);
    },
    onRefused({ problem, bytes = 0, characters = 0 }) {
      const limits = { size: formatSize(bytes), count: characters.toLocaleString(language) };
      notify(REFUSAL, text(problem, limits), { isError: true });
    }
  };
}

/*
 * The client looks at this computer's clipboard only ten times a second, which a quick Ctrl+V overtakes. And it never
 * sends text that it has last got from the desktop, even if the user has copied something else in between.
 */
async function catchUp() {
  // Fails if the user has left the window again.
  const local = await navigator.clipboard.readText().catch(() => "");
  if (local && remote?.isNews(local) && !isDesktopNewer && !isUsingClipboard()) {
    await remote.setClipboard(local);
  }
}

/** The next paste takes what the desktop's clipboard has now. */
export function keepDesktopClipboard() {
  isDesktopNewer = true;
  sent = undefined;
}

/** @param {KeyboardEvent} event */
function isPaste({ ctrlKey, metaKey, shiftKey, altKey, key }) {
  const hasControl = ctrlKey || metaKey && translator.settings.hasMacKeys;
  return !altKey && (key === "Insert" ? shiftKey && !ctrlKey : key.toLowerCase() === "v" && hasControl);
}

/**
 * Gives the desktop the text that the browser is about to paste, and then the keys.
 * @param {KeyboardEvent} keys
 */
function pasteNext({ code, shiftKey, ctrlKey, metaKey }) {
  /** @type {string | undefined} */
  let pasted;
  const done = new AbortController();
  addEventListener("paste", (event) => {
    pasted = event.clipboardData?.getData("text/plain");
  }, { signal: done.signal });
  // The browser pastes, if it has anything to paste, before it runs the next task.
  const hasPasted = pause(0).then(() => done.abort());
  restoreClipboard();
  inOrder(async () => {
    await hasPasted;
    if (pasted && pasted !== sent) {
      sent = pasted;
      await remote?.setClipboard(pasted);
    }
    press([...ctrlKey || metaKey ? ["ControlLeft"] : [], ...shiftKey ? ["ShiftLeft"] : [], code]);
  });
}

/** @param {boolean} isNeeded */
function showCopyButton(isNeeded) {
  required("copy").hidden = !isNeeded;
}

/** @type {(id: string, transfer: () => Promise<void>, screen: Screen) => void} */
function onClick(id, transfer, screen) {
  required(id).addEventListener("click", async () => {
    try {
      await transfer();
      showCopyButton(false);
      dismiss("clipboard");
    } catch (error) {
      console.warn("clipboard:", error);
      notify("clipboard", text("noClipboard"), { isError: true });
    }
    screen.focusScreen();
  });
}
