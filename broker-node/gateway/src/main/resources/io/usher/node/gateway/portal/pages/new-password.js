// Signing in with a password that turns out to have expired.
import { Refusal, call } from "./api.js";
import { required } from "./elements.js";
import { withFailover } from "./retry.js";
import { text } from "./texts.js";
import { watchedCall } from "./watched-call.js";

/**
 * Signs in, after asking for a new password if that is needed. Resolves with the gateway's answer.
 * @param {{ user: string, password: string }} credentials
 */
export async function signInWithPassword(credentials) {
  try {
    return await withFailover(() => watchedCall("sign-in", credentials));
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== "password_expired") {
      throw error;
    }
  }
  return replacePassword(credentials);
}

/**
 * Asks for a new password, and signs in with it. Resolves with the gateway's answer.
 * @param {{ user?: string, password?: string }} credentials none after a second factor: the cookie has them
 */
export async function replacePassword(credentials) {
  const [signIn, change] = [required("password-form"), /** @type {HTMLFormElement} */ (required("change-form"))];
  [signIn.hidden, change.hidden] = [true, false];
  required("cancel-change").onclick = cancel;
  try {
    return await changePassword(change, credentials);
  } finally {
    [signIn.hidden, change.hidden] = [false, true];
    change.reset();
  }
}

/**
 * Ends the sign-in that waits for the new password, or the next person at this browser could choose it.
 * @param {Event} event
 */
async function cancel(event) {
  event.preventDefault();
  try {
    if ((await call("visitor")).passwordExpired) {
      await call("factor/cancel");
    }
  } finally {
    location.replace("./");
  }
}

/**
 * @param {HTMLFormElement} form
 * @param {{ user?: string, password?: string }} credentials
 */
async function changePassword(form, credentials) {
  for (let problem = ""; ;) {
    const [newPassword, repeated] = await ask(form, problem);
    if (newPassword !== repeated) {
      problem = text("passwordsDiffer");
      continue;
    }
    try {
      // Not repeated: the old password may no longer be valid.
      return await watchedCall("sign-in", { ...credentials, newPassword });
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== "new_password_refused") {
        throw error;
      }
      problem = text("passwordRefused", { reason: error.message });
    }
  }
}

/** @type {(form: HTMLFormElement, problem: string) => Promise<string[]>} */
function ask(form, problem) {
  const fields = [...form.querySelectorAll("input")];
  form.reset();
  form.ariaBusy = "false";
  required("change-problem").textContent = problem;
  fields[0].focus();
  return new Promise((resolve) => {
    form.onsubmit = (event) => {
      event.preventDefault();
      form.ariaBusy = "true";
      resolve(fields.map((field) => field.value));
    };
  });
}
