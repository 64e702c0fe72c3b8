// The RDP client's element, of which a page has one.
import { pause } from "../api.js";
import { required } from "../elements.js";
import { loadDecoder } from "../pipeline/remotefx.js";
import { HeldInput } from "./held-input.js";
import { ironRdp } from "./library.js";
import { observeSessions } from "./remote-text.js";

// Enough for a browser without a permission for the clipboard, in which the element tries to read it instead.
const CLIPBOARD_SET_UP = 300;

export const heldInput = new HeldInput();
export const backend = {
  ...ironRdp.Backend,
  SessionBuilder: observeSessions(ironRdp.Backend.SessionBuilder),
  DeviceEvent: heldInput.observe(ironRdp.Backend.DeviceEvent)
};
const loaded = Promise.all([loadDecoder(), ironRdp.init("WARN")]);
export const view = document.createElement("iron-remote-desktop");
// Reading the clipboard without permission would make the browser ask a question that nothing explains.
export const followsClipboard = await clipboardPermission() === "granted";
export const client = await createClient();
// The first call decides. An opaque picture spares the browser the blending, and what lies behind it.
view.shadowRoot?.querySelector("canvas")?.getContext("2d", { alpha: false });
export const clipboardSetUp = awaitClipboardSetUp();
export const [decoder] = await loaded;

function clipboardPermission() {
  const name = /** @type {PermissionName} */ ("clipboard-read");
  return navigator.permissions?.query({ name }).then(({ state }) => state, () => undefined);
}

/*
 * Defect: after it has said that it is ready, the element asks for the clipboard's permission, and sets the clipboard
 * up without saying when. A connection that starts earlier has no clipboard. Browsers answer such questions in order.
 * Remove when "ready" comes last.
 */
async function awaitClipboardSetUp() {
  await pause(0);
  await pause(await clipboardPermission() ? 0 : CLIPBOARD_SET_UP);
}

/** @returns {Promise<import("./library.js").Client>} */
function createClient() {
  view.setAttribute("scale", "fit");
  view.setAttribute("flexcenter", "true");
  Object.assign(view, { module: backend });
  const ready = new Promise((resolve) => view.addEventListener("ready", (event) => {
    const created = /** @type {CustomEvent} */ (event).detail.irgUserInteraction;
    created.setEnableAutoClipboard(followsClipboard);
    resolve(created);
  }));
  required("screen").append(view);
  return ready;
}

/** The element notices only those changes of its canvas's size that the client has made. */
export function fitScreen() {
  client.setScale("fit");
}

export function focusScreen() {
  view.focus();
}

/**
 * A hidden screen cannot take the focus, and the client shows it only after the task in which it has connected. A touch
 * keyboard would close if its field lost the focus.
 */
export function focusNewScreen() {
  setTimeout(() => document.activeElement?.matches("textarea") || focusScreen());
}

export function hasFocus() {
  return document.activeElement === view;
}
