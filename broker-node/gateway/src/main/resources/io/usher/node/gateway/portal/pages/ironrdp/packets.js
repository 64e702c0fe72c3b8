// The framing of the host's stream: packets, MCS data, and the updates on the fast path (MS-RDPBCGR 2.2.9.1).
import { Reader, TPKT, bigEndian, fourBytes, join, twoBytes } from "../bytes.js";

/** @typedef {{ code: number, data: Uint8Array }} Update */

/** Both kinds of packet have their length within these bytes, and no valid one is shorter. */
const HEADER = 4;
const LONG_LENGTH = 0x8000;

/** Where MCS begins, behind TPKT and X.224. */
export const MCS = 7;
const ATTACH_USER_CONFIRM = 0x2e;
const SEND_DATA_REQUEST = 0x64;
const SEND_DATA_INDICATION = 0x68;
/** MCS counts its users from here. */
const FIRST_USER = 1001;
export const IO_CHANNEL = 1003;
const CHUNK_HEADER = 8;
const CHUNK_BYTES = 1600;
export const [FIRST_CHUNK, LAST_CHUNK] = [1, 2];
/** Within the gateway's limit for a message. */
const CHUNKS_AT_ONCE = 32;

const [SINGLE, LAST, FIRST, NEXT] = [0, 1, 2, 3];
const HAS_COMPRESSION_FLAGS = 0x80;
const FRAGMENT_BYTES = 0x7000;
/** A screen of 3840 by 2160 pixels without any compression. */
export const MAX_UPDATE_BYTES = 32 << 20;
const MAX_FRAGMENTS = 0x8000;

export class PacketSplitter {
  /** The start of the next packet, which is less than 64 KiB. */
  #held = new Uint8Array();

  /**
   * Returns the packets that these bytes complete.
   * @param {Uint8Array} bytes
   */
  split(bytes) {
    let rest = this.#held.length > 0 ? join([this.#held, bytes]) : bytes;
    const packets = [];
    for (let length = packetLength(rest); length <= rest.length; length = packetLength(rest)) {
      packets.push(rest.subarray(0, length));
      rest = rest.subarray(length);
    }
    this.#held = rest.slice();
    return packets;
  }
}

/** @param {Uint8Array} bytes */
function packetLength(bytes) {
  if (bytes.length < HEADER) {
    return HEADER;
  }
  const onFastPath = bytes[1] & 0x80 ? bigEndian(bytes, 1) & ~LONG_LENGTH : bytes[1];
  return Math.max(HEADER, bytes[0] === TPKT ? bigEndian(bytes, 2) : onFastPath);
}

export class UpdateAssembler {
  /** @type {Uint8Array[]} */
  #fragments = [];
  #length = 0;

  /**
   * Returns the updates that a fast-path packet completes. None is compressed, since the client does not offer that.
   * @param {Uint8Array} packet
   * @returns {Update[]}
   */
  assemble(packet) {
    const updates = [];
    for (const input = new Reader(packet).skip(packet[1] & 0x80 ? 3 : 2); input.remaining > 0;) {
      const header = input.u8();
      const fragment = input.take(input.skip(header & HAS_COMPRESSION_FLAGS ? 1 : 0).u16());
      const position = header >> 4 & 3;
      if (position === SINGLE) {
        updates.push({ code: header & 15, data: fragment });
        continue;
      }
      this.#length += fragment.length;
      if (this.#length > MAX_UPDATE_BYTES || this.#fragments.length === MAX_FRAGMENTS) {
        throw new RangeError("an update is too large");
      }
      // A view would keep the whole message in memory.
      this.#fragments.push(fragment.slice());
      if (position === LAST) {
        updates.push({ code: header & 15, data: join(this.#fragments.splice(0)) });
        this.#length = 0;
      }
    }
    return updates;
  }
}

/**
 * Returns the fast-path packets that carry an update.
 * @param {Update} update
 */
export function updatePackets({ code, data }) {
  const count = Math.max(1, Math.ceil(data.length / FRAGMENT_BYTES));
  return Array.from({ length: count }, (_, index) => {
    const fragment = data.subarray(index * FRAGMENT_BYTES, (index + 1) * FRAGMENT_BYTES);
    const [ifFirst, ifLater] = index === count - 1 ? [SINGLE, LAST] : [FIRST, NEXT];
    const header = (index === 0 ? ifFirst : ifLater) << 4 | code;
    const length = twoBytes(LONG_LENGTH | 6 + fragment.length).reverse();
    return join([[0, ...length, header, ...twoBytes(fragment.length)], fragment]);
  });
}

/**
 * Returns what a TPKT packet of the host carries on a channel, if anything.
 * @param {Uint8Array} packet
 */
export function channelData(packet) {
  return packet[MCS] === SEND_DATA_INDICATION
    ? { channel: bigEndian(packet, MCS + 3), data: packet.subarray(packet[MCS + 6] & 0x80 ? MCS + 8 : MCS + 7) }
    : undefined;
}

/**
 * Returns the chunk of a virtual channel that a TPKT packet of the host carries, if any.
 * @param {Uint8Array} packet
 */
export function channelChunk(packet) {
  const sent = channelData(packet);
  return sent && sent.channel !== IO_CHANNEL
    ? { channel: sent.channel, flags: sent.data[4], data: sent.data.subarray(CHUNK_HEADER) }
    : undefined;
}

/** Sends to the host as if the RDP client did. */
export class ChannelWriter {
  #send;
  user = FIRST_USER;

  /** @param {(packet: Uint8Array<ArrayBuffer>) => void} send */
  constructor(send) {
    this.#send = send;
  }

  /** @param {Uint8Array} packet each TPKT packet of the host, of which one gives the client its id */
  observe(packet) {
    if (packet[MCS] === ATTACH_USER_CONFIRM) {
      this.user = FIRST_USER + bigEndian(packet, MCS + 2);
    }
  }

  /**
   * @param {number} channel
   * @param {ArrayLike<number>} data
   */
  write(channel, data) {
    this.#writeAll(channel, [data]);
  }

  /**
   * @param {number} channel a static virtual one
   * @param {Uint8Array[]} messages
   */
  writeMessages(channel, messages) {
    const chunks = [];
    for (const message of messages) {
      for (let at = 0; at < message.length; at += CHUNK_BYTES) {
        const flags = (at === 0 ? FIRST_CHUNK : 0) | (at + CHUNK_BYTES >= message.length ? LAST_CHUNK : 0);
        chunks.push(join([fourBytes(message.length), fourBytes(flags), message.subarray(at, at + CHUNK_BYTES)]));
      }
    }
    while (chunks.length > 0) {
      this.#writeAll(channel, chunks.splice(0, CHUNKS_AT_ONCE));
    }
  }

  /**
   * Sends packets in one message, which costs the browser and the gateway far less than one each.
   * @param {number} channel
   * @param {ArrayLike<number>[]} packets their data, with at most 64 KiB in all
   */
  #writeAll(channel, packets) {
    const word = (/** @type {number} */ value) => twoBytes(value).reverse();
    this.#send(join(packets.flatMap((data) => {
      const request = [SEND_DATA_REQUEST, ...word(this.user - FIRST_USER), ...word(channel), 0x70,
        ...word(LONG_LENGTH | data.length)];
      return [[TPKT, 0, ...word(MCS + request.length + data.length), 2, 0xf0, 0x80], request, data];
    })));
  }
}
