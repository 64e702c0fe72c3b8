// A host that the brokers have lost may only be cut off from them, or stalled. So the page keeps its connection, or
// waits for the host, and leaves the user's work behind only on a click.
import { Refusal, pause } from "./api.js";
import { offer, showProgress } from "./curtain.js";
import { required } from "./elements.js";
import { IDLE } from "./idle.js";
import { dropPicture } from "./interruption.js";
import { obtainSeat } from "./launch.js";
import { dismiss, notify } from "./notice.js";
import { FINAL } from "./reconnect.js";
import { text } from "./texts.js";

/** @typedef {import("./opening.js").Opening} Opening */

/** The state of a launch whose host is lost. */
export const HOST_LOST = "host_lost";

const POLL_INTERVAL = 2_000;
// Asking counts as use of the sign-in, so it does not go on for as long as the tab is open.
const MAX_WAIT = 3_600_000;

/**
 * Returns a function that takes each state of a launch, and tells the user over the desktop while its host is lost.
 * @param {AbortSignal} ended of the connection
 * @param {() => void} startNew
 * @returns {(state: string | undefined) => void}
 */
export function lostHostNotice(ended, startNew) {
  let wasLost = false;
  ended.addEventListener("abort", () => dismiss(HOST_LOST));
  return (state) => {
    if (state === HOST_LOST && !wasLost) {
      notify(HOST_LOST, `${text("contactLost")} ${leftBehind()}`, { action: [text("startNewSession"), startNew] });
    } else if (state && state !== HOST_LOST) {
      dismiss(HOST_LOST);
    }
    wasLost = state ? state === HOST_LOST : wasLost;
  };
}

/**
 * Like `obtainSeat`, but waits while the host of the page's session is lost.
 * @param {Opening} opening
 * @param {import("./idle.js").IdleTimer} idle
 */
export async function obtainSeatOrWait(opening, idle) {
  const begun = performance.now();
  for (;;) {
    const waited = performance.now() - begun;
    try {
      const seat = await obtainSeat(opening);
      return { ...seat, queued: seat.queued + waited };
    } catch (error) {
      if (!(error instanceof Refusal && error.code === "host_is_lost" && opening.session && waited < MAX_WAIT)) {
        throw error;
      }
    }
    await awaitHost(opening, idle, begun + MAX_WAIT);
  }
}

/**
 * Resolves when the page should ask for a seat again. Fails if it should not.
 * @param {Opening} opening
 * @param {import("./idle.js").IdleTimer} idle
 * @param {number} deadline on the clock of `performance`
 */
async function awaitHost(opening, idle, deadline) {
  const left = new AbortController();
  const clicked = offer(text("hostLost"), `${text("waitingForHost")} ${leftBehind()}`, text("startNewSession"))
    .then(() => left.abort());
  let state;
  do {
    state = await Promise.race([clicked, idle.expiry, pause(POLL_INTERVAL).then(() => opening.state(left.signal))]);
  } while (!left.signal.aborted && (state ?? HOST_LOST) === HOST_LOST && performance.now() < deadline);
  if (left.signal.aborted) {
    opening.startOver();
    dropPicture();
  } else if (state === IDLE || state && FINAL.includes(state)) {
    throw new Refusal(state);
  }
  showProgress(text("connecting"));
}

function leftBehind() {
  return text("leftBehind", { name: required("name").textContent || text("yourSession") });
}
