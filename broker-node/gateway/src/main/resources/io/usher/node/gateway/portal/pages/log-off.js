// The toolbar's button that ends the session, after a confirmation.
import { Refusal, call } from "./api.js";
import { warned } from "./disposable.js";
import { required } from "./elements.js";
import { dismiss, notify } from "./notice.js";
import { problem, text } from "./texts.js";

const TOPIC = "log-off";
// As long as the brokers wait for the host.
const TIMEOUT = 120_000;

/** @type {string | undefined} */
let loggedOff;

/**
 * Whether the user has ended this session from the toolbar.
 * @param {string} session
 */
export function hasLoggedOff(session) {
  return session === loggedOff;
}

/**
 * Offers to log off from a session until its connection ends.
 * @param {{ session: string, isAgentless?: boolean }} target
 * @param {AbortSignal} signal
 * @param {() => void} onClose called when the confirmation has closed
 */
export function offerLogOff({ session, isAgentless }, signal, onClose) {
  const button = /** @type {HTMLButtonElement} */ (required("log-off"));
  const dialog = /** @type {HTMLDialogElement} */ (required("log-off-dialog"));
  // Without an agent, ending a session would only disconnect it and leave its applications running.
  button.hidden = Boolean(isAgentless);
  button.disabled = false;
  button.onclick = () => {
    required("log-off-advice").textContent = warned(text("logOffAdvice"));
    dialog.showModal();
  };
  dialog.onclose = onClose;
  required("log-off-cancel").onclick = () => dialog.close();
  required("log-off-confirm").onclick = () => {
    dialog.close();
    return logOff(session, signal);
  };
  signal.addEventListener("abort", () => {
    button.disabled = true;
    dialog.close();
    dismiss(TOPIC);
  });
}

/** @type {(session: string, signal: AbortSignal) => Promise<void>} */
async function logOff(session, signal) {
  const fail = (/** @type {string} */ code) => signal.aborted || notify(TOPIC, problem(code), { isError: true });
  notify(TOPIC, text("loggingOff"));
  loggedOff = session;
  try {
    await call("end-session", { session, force: false });
    setTimeout(fail, TIMEOUT, "session_not_ended");
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    if (!["session_not_found", "session_ending"].includes(error.code)) {
      loggedOff = undefined;
      fail(error.code);
    }
  }
}
