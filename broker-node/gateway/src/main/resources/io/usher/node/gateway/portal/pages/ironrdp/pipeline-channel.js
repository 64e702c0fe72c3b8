/*
 * Takes the static channel "drdynvc" out of the host's stream, and gives it to the folder "pipeline".
 *
 * Defect: IronRDP's web client has no graphics pipeline, microphone or second monitor. It does join the channel if it
 * has display control.
 * Remove when it has all three.
 */
import { bigEndian, expect, join, twoBytes } from "../bytes.js";
import { startsDynamicChannels } from "../pipeline/dynamic-channels.js";
import { Pipeline } from "../pipeline/pipeline.js";
import { FIRST_CHUNK, LAST_CHUNK, channelChunk } from "./packets.js";

const WHOLE = FIRST_CHUNK | LAST_CHUNK;
const SHARE_HEADER = 6;
/** The id of a share, and a source descriptor of one byte. */
const DEACTIVATION = [0, 0, 0, 0, 1, 0, 0];

/** The channel of one connection. */
export class PipelineChannel {
  #channel = 0;

  /**
   * @param {import("./packets.js").ChannelWriter} writer
   * @param {import("../pipeline/pipeline.js").Devices} devices
   */
  constructor(writer, devices) {
    this.pipeline = new Pipeline((pdus) => writer.writeMessages(this.#channel, pdus), devices);
  }

  /**
   * Returns whether a TPKT packet belongs to this channel.
   * @param {Uint8Array} packet
   */
  take(packet) {
    const chunk = channelChunk(packet);
    // The host speaks here before any other channel has begun.
    if (chunk && !this.#channel && startsDynamicChannels(chunk.data)) {
      this.#channel = chunk.channel;
    }
    if (chunk?.channel !== this.#channel) {
      return false;
    }
    expect((chunk.flags & WHOLE) === WHOLE, "each PDU of a dynamic channel in one chunk");
    this.pipeline.receive(chunk.data);
    return true;
  }
}

/**
 * Defect: after a resize, xrdp 0.10.1 sends a Deactivate All (MS-RDPBCGR 2.2.3.1) that is only a header, which IronRDP
 * refuses. Remove when it takes that, or no supported xrdp sends it.
 * @param {Uint8Array} packet
 * @param {Uint8Array} pdu at its end
 */
export function padDeactivateAll(packet, pdu) {
  if (pdu.length > SHARE_HEADER) {
    return packet;
  }
  const padded = join([packet, DEACTIVATION]);
  const start = packet.length - pdu.length;
  padded.set(twoBytes(bigEndian(packet, 2) + DEACTIVATION.length).reverse(), 2);
  // The lengths of MCS and of the PDU itself, both below 128.
  padded[start - 1] = padded[start] = pdu.length + DEACTIVATION.length;
  return padded;
}
