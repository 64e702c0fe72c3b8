// Bridges the time between a lost connection and the first picture of the next one.
import { pause } from "./api.js";
import { required } from "./elements.js";

// A desktop may really be black, as behind a screen saver that waits for a key.
const MAX_BLACK = 3_000;
// Windows starts the clipboard only after a legal notice has been answered.
const MAX_LOGON = 5_000;
// How long a user may go on typing before looking up.
const TYPING = 5_000;

// The client clears its own canvas when it connects. The closed root leaves that the only one that the page exposes.
const still = document.createElement("canvas");
still.style.cssText = "width: 100%; height: 100%; object-fit: contain; object-position: top";
required("still").attachShadow({ mode: "closed" }).append(still);

let interrupted = -Infinity;
let hadClipboard = false;

// Tab and Enter, meant for the desktop, would follow the link that leaves the page.
addEventListener("keydown", (event) => {
  if (!required("still").hidden && event.target === document.body && performance.now() - interrupted < TYPING) {
    event.preventDefault();
  }
});

/**
 * Covers the screen with a copy of its picture, unless an earlier one is still there.
 * @param {HTMLCanvasElement} canvas
 */
export function keepPicture(canvas) {
  if (required("still").hidden) {
    [still.width, still.height] = [canvas.width, canvas.height];
    still.getContext("2d")?.drawImage(canvas, 0, 0);
    required("still").hidden = false;
    interrupted = performance.now();
  }
}

/**
 * Resolves when a new connection should be shown.
 * @param {{ painted: Promise<void>, clipboardReady: Promise<void>, isAgentless?: boolean }} connection
 */
export async function awaitReplacement({ painted, clipboardReady, isAgentless }) {
  // xrdp discards keys until the session is attached. On an agentless host, only its clipboard shows that.
  const needsClipboard = isAgentless && hadClipboard;
  clipboardReady.then(() => hadClipboard = true);
  await Promise.all([
    needsClipboard && Promise.race([clipboardReady, pause(MAX_LOGON)]),
    required("still").hidden || Promise.race([painted, pause(MAX_BLACK)])
  ]);
}

export function dropPicture() {
  required("still").hidden = true;
  still.width = still.height = 0;
}
