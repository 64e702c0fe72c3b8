// The browser's Back and Forward lead to a session that the page has had, but never start one.
import { offer, showProgress } from "./curtain.js";
import { text } from "./texts.js";

const RESTORED = "restored";

const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
const isFromHistory = navigation?.type === "back_forward" || sessionStorage.getItem(RESTORED) !== null;
sessionStorage.removeItem(RESTORED);

// A page that the browser has kept in memory has lost its connection.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted) {
    sessionStorage.setItem(RESTORED, "");
    location.reload();
  }
});

/** @param {{ session?: string }} opening */
export async function awaitClickAfterBack({ session }) {
  if (isFromHistory && !session) {
    await offer(text("notConnected"), text("noSessionHere"), text("openAgain"));
    showProgress(text("connecting"));
  }
}
