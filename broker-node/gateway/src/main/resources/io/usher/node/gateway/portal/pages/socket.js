/*
 * Watches the WebSocket of the RDP client. The gateway sends texts between the binary messages of RDP: an empty one
 * every two seconds, a JSON object about the host, and at the end the reason. The client opens its socket itself and
 * knows nothing of these texts or of sound, so its class of sockets hands it one that takes them out.
 */
import { crashed } from "./crash.js";
import { HostStream } from "./host-stream.js";
import { SoundChannel } from "./sound-channel.js";
import { play } from "./speaker.js";

// Four heartbeats.
const SILENCE = 8_000;
// Half of the time that the gateway waits for a first message.
const UNUSED = 5_000;

const NativeWebSocket = WebSocket;

// A socket that waits for its connection, if any.
let ahead;

function address(keyboard) {
  return new URL(`api/desktop?keyboard=${keyboard}&describe-host`, location.href.replace(/^http/, "ws")).href;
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
export function nextSocket(keyboard, onHost) {
  if (ahead?.url !== address(keyboard) || ahead.readyState > NativeWebSocket.OPEN) {
    openAhead(keyboard);
  }
  const socket = ahead;
  ahead = undefined;
  const opened = new Promise((resolve) =>
    socket.readyState === NativeWebSocket.OPEN ? resolve() : socket.addEventListener("open", resolve));
  const ended = new Promise((resolve) => watch(socket, resolve, onHost));
  takeSoundOut(socket);
  globalThis.WebSocket = class extends NativeWebSocket {
    constructor() {
      return socket;
    }
  };
  return { url: socket.url, opened, ended };
}

function takeSoundOut(socket) {
  let channel;
  socket.addEventListener("message", (event) => {
    if (!channel) {
      // The first message is the gateway's answer, and no RDP.
      channel = new HostStream(new SoundChannel((packet) => socket.send(packet), play));
    } else if (event.isTrusted) {
      const { buffer } = channel.filter(new Uint8Array(event.data));
      if (buffer !== event.data) {
        event.stopImmediatePropagation();
        if (buffer.byteLength > 0) {
          socket.dispatchEvent(new MessageEvent("message", { data: buffer }));
        }
      }
    }
  });
}

function watch(socket, ended, onHost) {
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
  crashed.then(end);
  socket.addEventListener("close", () => end("unreachable"));
  socket.addEventListener("message", (event) => {
    heard = performance.now();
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
