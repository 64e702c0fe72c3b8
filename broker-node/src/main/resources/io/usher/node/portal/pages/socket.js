/*
 * Watches the WebSocket of the RDP client. The gateway sends texts between the binary messages of RDP: an empty one
 * every two seconds, and at the end the reason. The client opens its socket itself and knows nothing of these texts,
 * so it is given a class of sockets that takes them out.
 */

// Four heartbeats.
const SILENCE = 8_000;

const NativeWebSocket = WebSocket;

// Resolves when the next socket that is opened has ended: with the gateway's reason, or "unreachable" without one.
export function endOfNextSocket() {
  return new Promise((resolve) => {
    globalThis.WebSocket = class extends NativeWebSocket {
      constructor(...parameters) {
        super(...parameters);
        watch(this, resolve);
      }
    };
  });
}

function watch(socket, ended) {
  let heard = performance.now();
  let looked = heard;
  const watchdog = setInterval(() => {
    const now = performance.now();
    // After the page itself stood still, messages may wait to be delivered.
    if (now - looked < SILENCE / 2 && now - heard > SILENCE) {
      end("unreachable");
    }
    looked = now;
  }, 1_000);
  function end(reason) {
    clearInterval(watchdog);
    ended(reason);
    socket.close();
  }
  socket.addEventListener("close", () => end("unreachable"));
  socket.addEventListener("message", (event) => {
    heard = performance.now();
    if (typeof event.data === "string") {
      event.stopImmediatePropagation();
      if (event.data) {
        end(event.data);
      }
    }
  });
}
