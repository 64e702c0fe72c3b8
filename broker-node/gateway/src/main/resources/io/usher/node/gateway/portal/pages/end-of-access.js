// Leaves nothing of a session in its tab for the next person at this browser.
import { required } from "./elements.js";
import { eraseScreen } from "./erase-screen.js";
import { cancelTransfers, endTransfers } from "./home-transfers.js";
import { IDLE } from "./idle.js";
import { dropPicture } from "./interruption.js";
import { forgetCopied } from "./ironrdp/remote-text.js";
import { dismissAllExcept } from "./notice.js";
import { discardPrintouts } from "./printouts.js";
import { closeSecondMonitor } from "./second-monitor.js";
import { onSignOut, returnAfterSignIn, signOutLocally } from "./sign-out.js";

/** The reason for a sign-in that has ended because the user has locked the desktop's screen. */
export const SCREEN_LOCKED = "screen_locked";

export function erasePicture() {
  dropPicture();
  eraseScreen();
}

/** @param {string} reason why the page has given up its connection */
export function eraseAfter(reason) {
  // The notice of an ended transfer names its file, so it is only for a user who is still at the screen.
  if (![SCREEN_LOCKED, "unauthenticated", IDLE].includes(reason)) {
    endTransfers();
  }
  eraseSession();
}

function eraseSession() {
  erasePicture();
  closeSecondMonitor();
  forgetCopied();
  required("copy").hidden = true;
  cancelTransfers();
  discardPrintouts();
  // That a print job was cut off reveals nothing, and the user has to know.
  dismissAllExcept("printing");
  document.querySelectorAll("dialog").forEach((dialog) => dialog.close());
  required("tiles").replaceChildren();
}

/** Erases the session when another tab signs out, and before the browser keeps the page for its back button. */
export function eraseOnLeaving() {
  addEventListener("pagehide", eraseSession);
  onSignOut(() => {
    eraseSession();
    location.replace("./?problem=unauthenticated");
  });
}

/**
 * Shows the sign-in page, which leads back to the session. Never resolves.
 * @param {{ resource: string, session?: string }} target
 */
export async function signInToUnlock(target) {
  signOutLocally();
  returnAfterSignIn(target);
  location.replace(`./?problem=${SCREEN_LOCKED}`);
  await new Promise(() => {});
}
