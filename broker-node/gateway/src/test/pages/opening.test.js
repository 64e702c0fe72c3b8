// What a tab advises when an application fails. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";

const SEAT = { launch: "sealed", session: "s-1", fence: "7" };
const TEXTS = Object.fromEntries([
  "launchFailed", "launchFailedAdvice", "launchNotInstalled", "launchOutdated", "launchOutdatedEnded", "tryAgain",
  "startAgain", "helpDesk", "yourSession"
].map((key) => [key, key]));
const message = {};
/** Stands for any other part of the page. */
const anything = new Proxy(() => {}, {
  get: (_, key) => key === Symbol.iterator ? () => [].values() : anything,
  set: () => true,
  apply: () => anything
});
let report;

Object.defineProperty(globalThis, "localStorage", { value: { getItem: (key) => key === "language" ? "en" : null } });
Object.assign(globalThis, { addEventListener: anything, history: anything, location: anything });
globalThis.document = new Proxy({}, {
  get: (_, key) => key === "getElementById" ? (id) => id === "failure-text" ? message : anything : anything
});
globalThis.fetch = async (url) => new Response(JSON.stringify(url instanceof URL ? TEXTS : report));
const { Opening } = await import("./opening.js");

async function failed(failureCause) {
  const opening = new Opening({ resource: "gimp" });
  opening.describe({ name: "GIMP", kind: "application" });
  opening.assigned(SEAT);
  report = { state: "connected", started: true, failedFence: SEAT.fence, failureCause };
  await opening.refresh(SEAT);
  return opening;
}

test("the advice follows the cause, also once the page has given up the session", async () => {
  for (const [cause, inSession, afterwards] of [
    [undefined, "launchFailedAdvice", ["launchFailedAdvice", "tryAgain"]],
    ["not_installed", "launchNotInstalled", ["launchNotInstalled", "startAgain"]],
    ["outdated_host", "launchOutdated", ["launchOutdatedEnded", "startAgain"]]
  ]) {
    const opening = await failed(cause);
    assert.equal(message.textContent, `launchFailed ${inSession}`);
    opening.startOver();
    assert.deepEqual(opening.end("launch_failed"), ["launchFailed", ...afterwards]);
  }
});
