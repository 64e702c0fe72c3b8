// Signs the browser out of the portal, whether or not a gateway answers. The portal's sign-out.js explains the cookie.
import { isInPortal } from "./address.js";
import { element, heading } from "./dom.js";

const NAME = "usher-signed-out";
const KEPT = 90 * 86_400;
const TIMEOUT = 15_000;
const RETRY_INTERVAL = 5_000;

/** @type {BroadcastChannel | undefined} */
let tabs;

/** Whether the page has been emptied, and must read nothing more. */
export let isSignedOut = false;

const isSecure = () => location.protocol === "https:";
const cookie = () => `${isSecure() ? "__Host-" : ""}${NAME}=1`;
const hasSignedOut = () => document.cookie.split("; ").includes(cookie());

/** @param {string} name */
function post(name) {
  const headers = { "content-type": "application/json" };
  return fetch(`/api/${name}`, { method: "POST", headers, body: "{}", signal: AbortSignal.timeout(TIMEOUT) });
}

function showSignedOut() {
  isSignedOut = true;
  document.title = "Signed out – Usher";
  document.body.className = "";
  document.body.replaceChildren(element("main", null,
    heading("You are signed out"), element("p", null, element("a", { href: "/?next=console" }, "Sign in"))));
}

/** This call completes a sign-out too, and does not affect a sign-in made meanwhile. */
async function completeSignOut() {
  if (hasSignedOut() && !await post("visitor").then(({ ok }) => ok, () => false)) {
    setTimeout(completeSignOut, RETRY_INTERVAL);
  }
}

export async function signOutOfPortal() {
  document.cookie = `${cookie()}; path=/; max-age=${KEPT}; samesite=lax${isSecure() ? "; secure" : ""}`;
  tabs?.postMessage("");
  showSignedOut();
  const answer = await post("sign-out").then((response) => response.json())
    .catch((error) => console.warn("sign-out:", error));
  if (answer?.next) {
    location.assign(answer.next);
  } else {
    await completeSignOut();
  }
}

/** Empties the page when another tab signs out, or has done so while this page was in the history. */
export function followSignOuts() {
  if (isInPortal()) {
    tabs = new BroadcastChannel(NAME);
    tabs.addEventListener("message", showSignedOut);
    addEventListener("pageshow", ({ persisted }) => persisted && hasSignedOut() && showSignedOut());
  }
}
