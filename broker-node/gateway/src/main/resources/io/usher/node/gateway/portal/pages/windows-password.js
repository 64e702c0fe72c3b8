// Asks for the password of a host, with or without NLA. A page of its own keeps it away from the RDP client.
import { Refusal, call } from "./api.js";
import { setTitle, showMessage } from "./branding.js";
import { required } from "./elements.js";
import { problem, text, translatePage } from "./texts.js";

const REFUSALS = ["windows_password_refused", "windows_password_expired", "host_password_refused"];

// The query is that of the desktop's page, and the fragment is the gateway's reason.
const reason = location.hash.slice(1);
const isWindows = !reason.startsWith("host_");
const title = text(isWindows ? "windowsTitle" : "hostTitle");
const needed = isWindows ? "windows_password_needed" : "host_password_needed";
const form = required("windows-form");
const password = /** @type {HTMLInputElement} */ (required("password"));

translatePage();
setTitle(title);
required("title").textContent = title;
required("password-label").textContent = text(isWindows ? "windowsPassword" : "password");
showMessage(required("advice"), problem(REFUSALS.includes(reason) ? reason : needed));
required("advice").classList.toggle("refusal", REFUSALS.includes(reason));

form.addEventListener("submit", (event) => {
  event.preventDefault();
  const launch = sessionStorage.getItem("password-launch");
  call(isWindows ? "windows-password" : "host-password", { password: password.value, launch })
    .then(() => location.replace(`desktop.html${location.search}`), showProblem);
});

await call("visitor").then(showForm, showProblem);

/** @param {{ user?: string, windowsAccount?: string }} visitor */
function showForm({ user, windowsAccount }) {
  if (user) {
    required("name").setAttribute("value", isWindows ? windowsAccount ?? user : user);
    required("sign-in").hidden = false;
    password.focus();
  } else {
    location.replace("./");
  }
}

/** @param {unknown} error */
function showProblem(error) {
  if (!(error instanceof Refusal)) {
    throw error;
  }
  showMessage(required("problem"), problem(error.code));
}
