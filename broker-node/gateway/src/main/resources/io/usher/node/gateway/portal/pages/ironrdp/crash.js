/*
 * Notices a crash of the RDP client, and restarts it. Its WebAssembly can be instantiated only once in a page, so a
 * restart is a reload.
 *
 * Defect: after a panic IronRDP settles none of its promises and leaves its socket open, so the picture just freezes.
 * Remove when a panic ends the session with an error, and the client can be used again.
 */
import { call } from "../api.js";

/** The reason with which a connection ends. */
export const CRASHED = "client_crashed";

// More crashes than this within the period are left to the user.
const MAX_RESTARTS = 2;
const PERIOD = 5 * 60_000;
const REPORT_TIMEOUT = 5_000;
const MAX_REPORT_LENGTH = 300;

// Keys of the tab's storage, which outlasts the reload.
const RESTART_TIMES = "client-restart-times";
const RESTARTED_PAGE = "client-restarted-page";

/** Whether this page was loaded to replace a client that had crashed. */
export const isRestart = sessionStorage.getItem(RESTARTED_PAGE) === location.href;
sessionStorage.removeItem(RESTARTED_PAGE);

/**
 * Set by the first crash. Later errors are its consequences.
 * @type {Promise<unknown> | undefined}
 */
let report;

/** @type {Promise<string>} */
export const crashed = new Promise((resolve) => onCrash((message) => {
  report ??= call("client-crash", { message: message.slice(0, MAX_REPORT_LENGTH) }, REPORT_TIMEOUT)
    .catch((error) => console.warn("could not report the crash:", error.code));
  resolve(CRASHED);
}));

/** @param {(message: string) => void} listener */
function onCrash(listener) {
  // Only the console gets the text of a panic, and it gets it even if a caller catches the trap that follows.
  const logError = console.error;
  console.error = (...values) => {
    logError(...values);
    if (typeof values[0] === "string" && values[0].startsWith("panicked at")) {
      listener(values[0].split("\n\nStack:")[0]);
    }
  };
  // A trap without a panic, as when memory runs out.
  const onUncaught = (/** @type {unknown} */ error) => {
    if (error instanceof WebAssembly.RuntimeError) {
      listener(String(error));
    }
  };
  addEventListener("error", ({ error }) => onUncaught(error));
  addEventListener("unhandledrejection", ({ reason }) => onUncaught(reason));
}

/**
 * Runs a connection, and resolves with the reason for its end. A client that has crashed is not used again.
 * @param {() => Promise<string>} connection
 */
export function untilCrash(connection) {
  return report ? crashed : Promise.race([crashed, connection()]);
}

/**
 * Reloads the page, and never resolves.
 * @param {() => Promise<unknown>} askUser called if the client keeps crashing; resolves to try again
 */
export async function restartClient(askUser) {
  await report;
  /** @type {number[]} */
  const times = JSON.parse(sessionStorage.getItem(RESTART_TIMES) ?? "[]");
  const recent = times.filter((time) => Date.now() - time < PERIOD);
  if (recent.length < MAX_RESTARTS) {
    sessionStorage.setItem(RESTART_TIMES, JSON.stringify([...recent, Date.now()]));
  } else {
    await askUser();
  }
  sessionStorage.setItem(RESTARTED_PAGE, location.href);
  location.reload();
  await new Promise(() => {});
}
