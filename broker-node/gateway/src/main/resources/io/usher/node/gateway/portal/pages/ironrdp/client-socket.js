/*
 * Gives the RDP client a socket that the page has opened, and puts the workarounds between the two.
 *
 * Defect: IronRDP takes only an address and opens the socket itself. It also closes it after an error, before the
 * gateway's reason can arrive.
 * Remove when its session builder takes a transport.
 */

/**
 * Makes a socket the one that the client gets for its next connection.
 * @param {WebSocket} socket whose text messages an earlier listener takes out
 * @param {import("./host-stream.js").HostStream} stream
 * @param {AbortSignal} ended the socket stays open until then
 * @returns {Promise<unknown>} resolves with the error if the host sends something that is not RDP
 */
export function provideSocket(socket, stream, ended) {
  const close = socket.close.bind(socket);
  socket.close = () => ended.aborted ? close() : ended.addEventListener("abort", () => close());
  globalThis.WebSocket = new Proxy(/** @type {typeof WebSocket} */ (socket.constructor), { construct: () => socket });
  ended.addEventListener("abort", () => stream.stopDrawing());
  return new Promise((resolve) => {
    let isRdp = false;
    socket.addEventListener("message", (event) => {
      if (isRdp && event.isTrusted) {
        event.stopImmediatePropagation();
        try {
          stream.filter(new Uint8Array(event.data)).forEach((packet) => deliver(socket, packet));
        } catch (error) {
          resolve(error);
          socket.close();
        }
      }
      // The first message is the gateway's answer.
      isRdp = true;
    });
  });
}

/**
 * Defect: the client drops what it has read beyond the last packet of the connection sequence. So each packet is a
 * message of its own. Remove when its "run" takes over the buffer of "connect".
 * @type {(socket: WebSocket, packet: Uint8Array) => void}
 */
function deliver(socket, packet) {
  socket.dispatchEvent(new MessageEvent("message", { data: packet.slice().buffer }));
}
