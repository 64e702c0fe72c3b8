/*
 * The static virtual channel "usher", which leads to the session helper.
 *
 * Defect: IronRDP's web client has no API for further channels. With display control it joins "drdynvc" and waits for
 * the host to use it, so the page renames that channel and takes it out of the host's stream.
 * Remove when its session builder takes a static channel.
 */
import { startsMessage } from "../session-helper.js";
import { TPKT, bigEndian, fourBytes, join } from "./bytes.js";
import { channelChunk } from "./packets.js";

const MCS = 7;
const CONNECT_INITIAL = 0x7f65;
const CHUNK_BYTES = 1600;
/** Within the gateway's limit for a message. */
const CHUNKS_AT_ONCE = 32;
const FIRST_CHUNK = 1;
const LAST_CHUNK = 2;

/**
 * Renames the channel when the client requests it (MS-RDPBCGR 2.2.1.3.4.1).
 * @param {WebSocket} socket
 */
export function requestHelperChannel(socket) {
  const send = socket.send.bind(socket);
  socket.send = (packet) => {
    if (packet instanceof Uint8Array && packet[0] === TPKT && bigEndian(packet, MCS) === CONNECT_INITIAL) {
      const name = String.fromCharCode(...packet).lastIndexOf("drdynvc\0");
      if (name >= 0) {
        packet.set(new TextEncoder().encode("usher\0\0"), name);
      }
    }
    send(packet);
  };
}

/** The channel of one connection. */
export class HelperChannel {
  #writer;
  #channel = 0;
  /** @type {(bytes: Uint8Array) => void} */
  onData = () => {};

  /** @param {import("./packets.js").ChannelWriter} writer */
  constructor(writer) {
    this.#writer = writer;
  }

  /**
   * Returns whether a TPKT packet belongs to this channel.
   * @param {Uint8Array} packet
   */
  take(packet) {
    const chunk = channelChunk(packet);
    // The helper speaks first, and no message of another channel starts like its messages.
    if (chunk && !this.#channel && chunk.flags & FIRST_CHUNK && startsMessage(chunk.data)) {
      this.#channel = chunk.channel;
    }
    if (chunk?.channel !== this.#channel) {
      return false;
    }
    this.onData(chunk.data);
    return true;
  }

  /** @param {Uint8Array} message */
  send(message) {
    const chunks = [];
    for (let at = 0; at < message.length; at += CHUNK_BYTES) {
      const flags = (at === 0 ? FIRST_CHUNK : 0) | (at + CHUNK_BYTES >= message.length ? LAST_CHUNK : 0);
      chunks.push(join([fourBytes(message.length), fourBytes(flags), message.subarray(at, at + CHUNK_BYTES)]));
    }
    while (chunks.length > 0) {
      this.#writer.writeAll(this.#channel, chunks.splice(0, CHUNKS_AT_ONCE));
    }
  }
}
