/*
 * Notices that the gateway at the other end of a WebSocket is gone. A machine that is unplugged closes nothing, but the
 * next holder of its address answers any packet with a reset, so the page keeps sending. Behind a load balancer there
 * may be only silence, where the gateway would send a heartbeat twice a second.
 */
import { call } from "./api.js";

const INTERVAL = 500;
// After this much silence the page asks whether a new connection would do better.
const SUSPECT_AFTER = 1_500;
// A line that needs longer for the answer is slow, which explains the silence. Heartbeats get as long to catch up.
const PROBE_TIMEOUT = 1_000;
const MAX_SILENCE = 8_000;
// Timers of a hidden tab fire once a second. After a longer gap, messages may still be waiting to be delivered.
const MAX_TIMER_GAP = 1_500;

/**
 * Watches a socket until it is lost or closed.
 * @param {WebSocket} socket
 * @param {() => void} onLost called if it has been silent for too long
 * @param {() => boolean} isReplaceable whether giving it up by mistake would cost no more than a reconnect
 */
export function watchLiveness(socket, onLost, isReplaceable) {
  /** @type {{ length: number, limit: number, nextProbe: number }} */
  let silence;
  const heard = () => {
    silence = { length: 0, limit: MAX_SILENCE, nextProbe: SUSPECT_AFTER };
  };
  heard();
  socket.addEventListener("message", heard);
  let checked = performance.now();
  const timer = setInterval(() => {
    const current = silence;
    if (socket.readyState === socket.CLOSED) {
      clearInterval(timer);
    } else if (current.length >= current.limit) {
      clearInterval(timer);
      console.info(`the gateway has been silent for ${current.length} ms`);
      onLost();
    } else if (socket.readyState === socket.OPEN && socket.bufferedAmount === 0) {
      socket.send("");
      if (current.length >= current.nextProbe && isReplaceable()) {
        const deadline = current.nextProbe = current.length + PROBE_TIMEOUT;
        isSiteResponsive().then((responds) => current.limit = Math.min(current.limit, responds ? deadline : Infinity));
      }
    }
    const now = performance.now();
    // In whole intervals, so that a timer that is a millisecond early does not cost another round.
    current.length += Math.min(Math.round((now - checked) / INTERVAL) * INTERVAL, MAX_TIMER_GAP);
    checked = now;
  }, INTERVAL);
}

/** The call needs the brokers, as a new connection does. */
function isSiteResponsive() {
  return call("visitor", {}, PROBE_TIMEOUT).then(() => true, () => false);
}
