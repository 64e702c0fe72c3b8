// Makes one attempt of a logon, and leaves its session behind if that is of no further use.
import { makeOpaque, showProgress } from "./curtain.js";
import { dropPicture } from "./interruption.js";
import { LAUNCH_FAILED } from "./logon-watch.js";
import { text } from "./texts.js";

/** @typedef {import("./opening.js").Opening} Opening */
/** @typedef {{ reason: string, wasShown: boolean, isFinal?: boolean }} End */

/** Reasons for which the user has to type a password, on another page. */
export const FOR_A_PASSWORD = [
  "windows_password_needed", "windows_password_refused", "windows_password_expired", "host_password_needed",
  "host_password_refused"
];

/**
 * Resolves with how the attempt has ended.
 * @param {import("./logon.js").Logon} logon
 * @param {Opening} opening
 * @param {import("./logon-watch.js").Seat} seat
 * @param {(watch: import("./logon-watch.js").LogonWatch) => Promise<End>} connect
 * @returns {Promise<End>}
 */
export async function attemptLogon(logon, opening, seat, connect) {
  const isReturn = Boolean(opening.session);
  const end = await connect(logon.attempt(seat, isReturn));
  if (end.reason === LAUNCH_FAILED) {
    leaveSession(opening);
  }
  const decided = await logon.ended(seat, end);
  if (decided && !isReturn) {
    leaveSession(opening);
  }
  if (FOR_A_PASSWORD.includes(decided ?? end.reason)) {
    sessionStorage.setItem("password-launch", seat.launch);
  }
  return decided ? { reason: decided, wasShown: false, isFinal: true } : end;
}

/** @param {Opening} opening */
function leaveSession(opening) {
  opening.startOver();
  dropPicture();
  makeOpaque();
  showProgress(text("connecting"));
}
