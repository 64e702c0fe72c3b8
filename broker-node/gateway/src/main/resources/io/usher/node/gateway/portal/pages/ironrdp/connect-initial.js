/*
 * Edits the packet in which the RDP client asks for channels and features (MS-RDPBCGR 2.2.1.3).
 *
 * Defect: see helper-channel.js and pipeline-channel.js.
 * Remove with them.
 */
import { TPKT, bigEndian } from "../bytes.js";
import { MCS } from "./packets.js";

/** @typedef {{ usesPipeline: boolean, isLineSlow?: boolean }} Claims */

const CONNECT_INITIAL = 0x7f65;
/** It stands before the core data, with their length. */
const CLIENT_KEY = "Duca";
/** The second byte of the early capabilities in the core data. */
const [CAPABILITIES, SUPPORTS_GRAPHICS_PIPELINE] = [145, 1];
const [CONNECTION_TYPE, HIGH_BROADBAND] = [210, 4];
const CHANNEL_NAME_BYTES = 8;

/**
 * @param {WebSocket} socket
 * @param {() => Claims} choose is called when the gateway has described the host
 */
export function editConnectInitial(socket, choose) {
  const send = socket.send.bind(socket);
  socket.send = (packet) => {
    if (packet instanceof Uint8Array && packet[0] === TPKT && bigEndian(packet, MCS) === CONNECT_INITIAL) {
      edit(packet, choose());
    }
    send(packet);
  };
}

/** @type {(packet: Uint8Array, claims: Claims) => void} */
function edit(packet, { usesPipeline, isLineSlow }) {
  const text = String.fromCharCode(...packet);
  // Hosts with the pipeline print through the session helper, so they need no device redirection.
  const spare = text.lastIndexOf(usesPipeline ? "rdpdr\0" : "drdynvc\0");
  if (spare >= 0) {
    packet.set(new TextEncoder().encode("usher".padEnd(CHANNEL_NAME_BYTES, "\0")), spare);
  }
  if (usesPipeline) {
    const core = text.indexOf(CLIENT_KEY) + CLIENT_KEY.length + 2;
    packet[core + CAPABILITIES] |= SUPPORTS_GRAPHICS_PIPELINE;
    packet[core + CONNECTION_TYPE] = isLineSlow ? HIGH_BROADBAND : packet[core + CONNECTION_TYPE];
  }
}
