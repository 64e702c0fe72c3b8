// The toolbar's sign of connection quality: the round-trip time to the gateway, which also grows on a full line.
import { pause } from "./api.js";
import { required } from "./elements.js";
import { pauseLongerIfUnused } from "./polling.js";
import { text } from "./texts.js";

const INTERVAL = 2_000;
const TIMEOUT = 3_000;
// The median of these counts, so that a single late answer changes nothing.
const SAMPLES = 3;
// Typing begins to lag at the first, and is hard at the second.
const SLOW = 150;
const POOR = 400;

/** @param {AbortSignal} ended hides the sign again */
export async function showQuality(ended) {
  ended.addEventListener("abort", () => {
    required("quality").hidden = true;
  });
  /** @type {number[]} */
  let times = [];
  for (await pause(INTERVAL); !ended.aborted; await pauseLongerIfUnused(INTERVAL)) {
    times = document.hidden ? [] : [...times, await roundTrip()].slice(-SAMPLES);
    if (times.length > 1 && !ended.aborted) {
      show([...times].sort((a, b) => a - b)[(times.length - 1) >> 1]);
    }
  }
}

/** A static file involves no broker, and does not count as use of the sign-in. */
function roundTrip() {
  const start = performance.now();
  return fetch("icon.svg", { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT) })
    .then((response) => response.arrayBuffer())
    .then(() => Math.ceil(performance.now() - start), () => TIMEOUT);
}

/** @param {number} time */
function show(time) {
  const level = time < SLOW ? "good" : time < POOR ? "slow" : "poor";
  const words = text({ good: "goodConnection", slow: "slowConnection", poor: "poorConnection" }[level]);
  const sign = required("quality");
  sign.title = text("roundTrip", { quality: words, time });
  sign.hidden = false;
  // Screen readers announce every change of the words.
  if (sign.className !== level) {
    sign.className = level;
    required("quality-text").textContent = words;
  }
}
