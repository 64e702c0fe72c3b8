/*
 * Calls that may take long, such as a password check or a wait in the queue. A browser sends nothing while it waits for
 * a response, so only the timeout would tell it that the gateway's machine is gone. A WebSocket beside the call does.
 */
import { call } from "./api.js";
import { watchLiveness } from "./liveness.js";

// Calls that follow each other within this time share the socket.
const LINGER = 1_000;

// ironrdp/client-socket.js replaces the global class.
const NativeWebSocket = WebSocket;

/** @type {{ socket: WebSocket, lost: AbortSignal, calls: number } | undefined} */
let watch;

/**
 * Makes a call that fails as "unreachable" as soon as the gateway is lost.
 * @param {string} name
 * @param {object} request
 * @param {number} [timeout]
 */
export async function watchedCall(name, request, timeout) {
  if (!watch || watch.socket.readyState > NativeWebSocket.OPEN) {
    watch = startWatch();
  }
  const used = watch;
  used.calls++;
  try {
    return await call(name, request, timeout, used.lost);
  } finally {
    setTimeout(() => --used.calls === 0 && used.socket.close(), LINGER);
  }
}

function startWatch() {
  const socket = new NativeWebSocket(new URL("api/heartbeat", location.href.replace(/^http/, "ws")));
  const lost = new AbortController();
  const onLost = () => {
    socket.close();
    lost.abort();
  };
  // A socket that never opens proves nothing: some proxies refuse it.
  socket.addEventListener("open", () => {
    socket.addEventListener("close", onLost);
    watchLiveness(socket, onLost, () => false);
  });
  return { socket, lost: lost.signal, calls: 0 };
}
