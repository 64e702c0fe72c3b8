/*
 * Watches the WebSocket of the RDP client. The gateway sends texts between the binary messages of RDP: an empty one
 * twice a second, a JSON object about the host, and at the end the reason. The client opens its socket itself and
 * knows nothing of these texts or of sound, so its class of sockets hands it one that takes them out.
 */
import { crashed } from "./crash.js";
import { HostStream } from "./host-stream.js";
import { watchLiveness } from "./liveness.js";
import { SoundChannel } from "./sound-channel.js";
import { play } from "./speaker.js";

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
export function nextSocket(keyboard, onHost, isReplaceable) {
  if (ahead?.url !== address(keyboard) || ahead.readyState > NativeWebSocket.OPEN) {
    openAhead(keyboard);
  }
  const socket = ahead;
  ahead = undefined;
  const opened = new Promise((resolve) =>
    socket.readyState === NativeWebSocket.OPEN ? resolve() : socket.addEventListener("open", resolve));
  const ended = new Promise((resolve) => watch(socket, resolve, onHost, isReplaceable));
  const clipboardReady = new Promise((resolve) => takeSoundOut(socket, resolve));
  globalThis.WebSocket = class extends NativeWebSocket {
    constructor() {
      return socket;
    }
  };
  return { url: socket.url, opened, ended, clipboardReady, send: (packet) => socket.send(packet) };
}

function takeSoundOut(socket, onClipboardReady) {
  let channel;
  socket.addEventListener("message", (event) => {
    if (!channel) {
      // The first message is the gateway's answer, and no RDP.
      channel = new HostStream(new SoundChannel((packet) => socket.send(packet), play), onClipboardReady);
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
