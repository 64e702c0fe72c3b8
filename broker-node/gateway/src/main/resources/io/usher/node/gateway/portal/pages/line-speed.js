/*
 * Whether the line is slow. If told so, xrdp spends more processor time on smaller frames of H.264. It listens only at
 * the start of a connection, so the browser remembers what it has measured.
 */
import { isRecording } from "./microphone.js";

const KEY = "line";

let isSlow = localStorage.getItem(KEY) === "slow";
let onSlow = () => {};

export function isLineSlow() {
  return isSlow;
}

/** @param {() => void} listener is called at most once: a line that has become fast is not worth a new connection */
export function whenLineIsSlow(listener) {
  onSlow = listener;
}

/** @param {boolean} isSlowNow */
export function noteLineSpeed(isSlowNow) {
  localStorage.setItem(KEY, isSlowNow ? "slow" : "fast");
  // A new connection would interrupt a call.
  if (isSlowNow && !isSlow && !isRecording()) {
    isSlow = true;
    onSlow();
  }
}
