// Signs this browser out at once, whether or not a gateway answers. The console has its own copy of the first part.
import { Refusal, call } from "./api.js";
import { retry } from "./retry.js";

// The sign-in's cookie is out of a script's reach. Gateways ignore it beside this one, which the next sign-in removes.
const [PREFIX, SECURE] = location.protocol === "https:" ? ["__Host-", "; secure"] : ["", ""];
const NAME = `${PREFIX}usher-signed-out`;
// Seconds. It also makes an identity provider ask for credentials, whose session can outlast the browser's.
const KEPT = 90 * 86_400;
// Longer than a gateway waits for the brokers and the identity provider.
const TIMEOUT = 15_000;
const RETURN_TO = "return-to";

const tabs = new BroadcastChannel("usher-signed-out");

export function hasSignedOut() {
  return document.cookie.split("; ").includes(`${NAME}=1`);
}

/** Voids the sign-in in this browser, and tells its other tabs. */
export function signOutLocally() {
  // Lax, so that the gateway sees it when an identity provider redirects back.
  document.cookie = `${NAME}=1; path=/; max-age=${KEPT}; samesite=lax${SECURE}`;
  tabs.postMessage("");
}

/** @param {() => void} listener called when another tab signs out, or has done so while this page was in the history */
export function onSignOut(listener) {
  tabs.addEventListener("message", listener);
  addEventListener("pageshow", ({ persisted }) => persisted && hasSignedOut() && listener());
}

/**
 * Resolves with the address to go to next, or with nothing if no gateway has answered.
 * @returns {Promise<string | undefined>}
 */
export async function signOut() {
  signOutLocally();
  sessionStorage.removeItem(RETURN_TO);
  try {
    return (await call("sign-out", {}, TIMEOUT)).next;
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    // This call completes a sign-out too, and does not affect a sign-in made meanwhile.
    retry(() => call("visitor"), hasSignedOut).catch((failure) => console.warn("sign-out:", failure));
    return undefined;
  }
}

/** @param {{ resource: string, session?: string }} target what to open after the next sign-in in this tab */
export function returnAfterSignIn({ resource, session }) {
  sessionStorage.setItem(RETURN_TO, String(new URLSearchParams({ resource, ...session && { session } })));
}

/** Leads back to the desktop that has asked for this sign-in, and returns whether there is one. */
export function returnToDesktop() {
  const query = sessionStorage.getItem(RETURN_TO);
  sessionStorage.removeItem(RETURN_TO);
  if (query) {
    location.assign(`desktop.html?${query}`);
  }
  return Boolean(query);
}
