/*
 * Watches the WebSocket of the RDP client. The gateway sends texts between the binary messages of RDP: an empty one
 * twice a second, a JSON object about the host, and at the end the reason. The client never sees them.
 */
import { crashed } from "./ironrdp/crash.js";
import { watchLiveness } from "./liveness.js";

// Half of the time that the gateway waits for a first message.
const UNUSED = 5_000;

const NativeWebSocket = WebSocket;

// A socket that waits for its connection, if any.
let ahead;

function address(keyboard) {
  const query = new URLSearchParams({ keyboard, "time-zone": Intl.DateTimeFormat().resolvedOptions().timeZone });
  // A gateway of 1.0.0 describes the host only on request.
  return new URL(`api/desktop?${query}&describe-host`, location.href.replace(/^http/, "ws")).href;
}

// Starts the handshakes of the next socket, which take three round trips and need neither the client nor a seat.
export function openAhead(keyboard) {
  ahead?.close();
  const socket = ahead = new NativeWebSocket(address(keyboard));
  setTimeout(() => socket === ahead && socket.close(), UNUSED);
}

/*
 * Provides the socket of the client's next connection. "ended" resolves with the gateway's reason, or "unreachable"
 * without one.
 */
export function nextSocket(keyboard, onHost, isReplaceable) {
  if (ahead?.url !== address(keyboard) || ahead.readyState > NativeWebSocket.OPEN) {
    openAhead(keyboard);
  }
  const socket = ahead;
  ahead = undefined;
  const opened = new Promise((resolve) =>
    socket.readyState === NativeWebSocket.OPEN ? resolve() : socket.addEventListener("open", resolve));
  const ended = new Promise((resolve) => watch(socket, resolve, onHost, isReplaceable));
  return { socket, opened, ended };
}

function watch(socket, ended, onHost, isReplaceable) {
  watchLiveness(socket, () => end("unreachable"), isReplaceable);
  function end(reason) {
    ended(reason);
    socket.close();
  }
  crashed.then(end);
  socket.addEventListener("close", () => end("unreachable"));
  socket.addEventListener("message", (event) => {
    if (typeof event.data === "string") {
      event.stopImmediatePropagation();
      if (event.data.startsWith("{")) {
        onHost(JSON.parse(event.data));
      } else if (event.data) {
        end(event.data);
      }
    }
  });
}
