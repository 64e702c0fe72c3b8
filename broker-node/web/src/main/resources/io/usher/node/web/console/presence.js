// The console reads the site by itself, so its calls do not count as use of a sign-in. Keys and clicks do.
import { isInPortal } from "./address.js";

/** Milliseconds; well below the shortest idle timeout. */
const INTERVAL = 30_000;

let reported = -Infinity;

/** Tells the portal that a person is at this page. */
function report() {
  if (performance.now() - reported < INTERVAL) {
    return;
  }
  reported = performance.now();
  fetch("/api/visitor", { method: "POST", headers: { "content-type": "application/json" }, body: "{}" }).catch(() => {
    // The page shows an outage by itself; the next key or click tries again.
    reported = -Infinity;
  });
}

/** Keeps the sign-in from running into the idle timeout while a person works with the page. */
export function reportPresence() {
  if (isInPortal()) {
    ["pointerdown", "keydown", "wheel"].forEach((type) => addEventListener(type, report, { passive: true }));
  }
}
