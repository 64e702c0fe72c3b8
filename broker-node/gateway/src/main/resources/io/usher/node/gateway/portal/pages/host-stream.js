// Splits the host's stream into packets, for the workarounds that have to see them before the RDP client does.
import { TPKT, bigEndian, join } from "./bytes.js";
import { ignoreEmptyRegions } from "./empty-regions.js";
import { channelChunk } from "./sound-channel.js";

/** Both kinds of packet have their length within these bytes, and no valid one is shorter. */
const HEADER = 4;
/** The clipboard's Monitor Ready PDU (MS-RDPECLIP 2.2.2.2). */
const MONITOR_READY = [1, 0, 0, 0, 0, 0, 0, 0];

/** The stream of one connection. */
export class HostStream {
  #sound;
  #onClipboardReady;
  /** The start of the next packet, which is less than 64 KiB. */
  #held = new Uint8Array();

  /**
   * @param {import("./sound-channel.js").SoundChannel} sound
   * @param {() => void} onClipboardReady
   */
  constructor(sound, onClipboardReady = () => {}) {
    this.#sound = sound;
    this.#onClipboardReady = onClipboardReady;
  }

  /**
   * Takes the next bytes of the host, and returns those for the RDP client: the same array if that is all of them.
   * @param {Uint8Array<ArrayBuffer>} bytes may be edited in place
   */
  filter(bytes) {
    let rest = this.#held.length > 0 ? join([this.#held, bytes]) : bytes;
    let passesAll = rest === bytes;
    const passed = [];
    while (packetLength(rest) <= rest.length) {
      const packet = rest.subarray(0, packetLength(rest));
      rest = rest.subarray(packet.length);
      if (packet[0] !== TPKT) {
        ignoreEmptyRegions(packet);
      } else if (this.#sound.take(packet)) {
        passesAll = false;
        continue;
      } else if (isMonitorReady(packet)) {
        this.#onClipboardReady();
      }
      passed.push(packet);
    }
    this.#held = rest.slice();
    return passesAll && rest.length === 0 ? bytes : join(passed);
  }
}

/** @param {Uint8Array} packet */
function isMonitorReady(packet) {
  const data = channelChunk(packet)?.data;
  return MONITOR_READY.every((byte, at) => data?.[at] === byte);
}

/**
 * Returns the length of the packet at the start. One that claims too little is left to the client to refuse.
 * @param {Uint8Array} bytes
 */
function packetLength(bytes) {
  if (bytes.length < HEADER) {
    return HEADER;
  }
  const onFastPath = bytes[1] & 0x80 ? bigEndian(bytes, 1) & 0x7fff : bytes[1];
  return Math.max(HEADER, bytes[0] === TPKT ? bigEndian(bytes, 2) : onFastPath);
}
