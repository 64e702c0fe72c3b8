// The page after the password: showing a second factor, or enrolling one.
import { Refusal } from "./api.js";
import { setTitle, showMessage } from "./branding.js";
import { withFailover } from "./retry.js";
import { problem, text, translatePage } from "./texts.js";
import { watchedCall } from "./watched-call.js";

/**
 * What the sign-in can show or enroll.
 * @typedef {object} Options
 * @property {string} user
 * @property {boolean} needed
 * @property {boolean} hasTotp
 * @property {boolean} hasPasskey
 * @property {boolean} mayEnroll
 * @property {boolean} passkeysPossible
 */

/** @type {(id: string) => HTMLElement} */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const codeInput = /** @type {HTMLInputElement} */ (part("code"));
const moreInput = /** @type {HTMLInputElement} */ (part("more"));

// The help desk's link. The first page has kept it across the sign-in, and leads here as long as it is kept.
const link = sessionStorage.getItem("enroll") ?? "";
const browserHasPasskeys = Boolean(globalThis.PublicKeyCredential?.parseRequestOptionsFromJSON);

let isEnrolling = false;
let isNeeded = false;

/** @type {(name: string, request?: object) => Promise<any>} */
const ask = (name, request = {}) => withFailover(() => watchedCall(`factor/${name}`, { ...request, link }));

function leave() {
  sessionStorage.removeItem("enroll");
  location.replace("./");
}

/**
 * Runs what the user asked for, one thing at a time, and says so if it fails.
 * @param {() => Promise<void>} action
 */
async function attempt(action) {
  if (part("factor").ariaBusy === "true") {
    return;
  }
  part("factor").ariaBusy = "true";
  part("problem").textContent = "";
  try {
    await action();
  } catch (error) {
    if (error instanceof DOMException) {
      part("problem").textContent = problem("wrong_passkey");
    } else if (!(error instanceof Refusal)) {
      throw error;
    } else if (["unauthenticated", "sign_in_not_found"].includes(error.code)) {
      location.replace("./");
    } else {
      showMessage(part("problem"), problem(error.code));
    }
  } finally {
    part("factor").ariaBusy = "false";
  }
}

async function start() {
  /** @type {Options} */
  const options = await ask("options");
  if (!options.needed && !options.mayEnroll) {
    leave();
    return;
  }
  isNeeded = options.needed;
  isEnrolling = options.mayEnroll;
  const offersPasskey = browserHasPasskeys && (isEnrolling ? options.passkeysPossible : options.hasPasskey);
  const offersCode = !isEnrolling && options.hasTotp;
  const canVerify = !isEnrolling && (offersPasskey || offersCode);
  const advice = isEnrolling ? "factorChoose" : (canVerify ? "factorShow" : "factorNone");
  part("heading").textContent = text(isEnrolling ? "factorEnrollTitle" : "factorTitle");
  showMessage(part("advice"), text(advice, { user: options.user }));
  part("passkey").textContent = text(isEnrolling ? "factorAddPasskey" : "factorUsePasskey");
  part("passkey").hidden = !offersPasskey;
  part("app").hidden = !isEnrolling;
  part("code-form").hidden = !offersCode;
  part("more-label").hidden = !canVerify;
  part("cancel").onclick = () => attempt(async () => {
    if (options.needed) {
      await ask("cancel");
    }
    leave();
  });
  part("factor").hidden = false;
  setTitle(part("heading").textContent ?? "");
  part(offersPasskey ? "passkey" : (isEnrolling ? "app" : "code")).focus();
}

/** @param {{code: string} | {passkey: string}} answer */
async function send(answer) {
  await ask(isEnrolling ? "enroll" : "verify", answer).catch(async (error) => {
    // An answer counts once. If only the response to it was lost, its repetition is refused but the user is in.
    if (!isNeeded || error.isTemporary || (await ask("options")).needed) {
      throw error;
    }
  });
  if (!isEnrolling && moreInput.checked) {
    await start();
  } else {
    leave();
  }
}

async function offerApp() {
  const { secret, image, link: appLink } = await ask("challenge", { purpose: "enroll-totp" });
  part("qr").setAttribute("src", image);
  part("open-app").setAttribute("href", appLink);
  part("secret").textContent = secret.replace(/.{4}(?!$)/g, "$& ");
  part("advice").textContent = text("factorScan");
  part("passkey").hidden = part("app").hidden = true;
  part("offer").hidden = part("code-form").hidden = false;
  codeInput.focus();
}

async function usePasskey() {
  const { publicKey } = await ask("challenge", { purpose: isEnrolling ? "enroll-passkey" : "verify-passkey" });
  const credential = await (isEnrolling
    ? navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(publicKey) })
    : navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(publicKey) }));
  await send({ passkey: JSON.stringify(credential) });
}

translatePage();
part("app").addEventListener("click", () => attempt(offerApp));
part("passkey").addEventListener("click", () => attempt(usePasskey));
part("code-form").addEventListener("submit", (event) => {
  event.preventDefault();
  attempt(() => {
    const code = codeInput.value;
    codeInput.value = "";
    return send({ code });
  });
});
await attempt(start);
