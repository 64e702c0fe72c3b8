/*
 * The static virtual channel "usher", which leads to the session helper.
 *
 * Defect: IronRDP's web client has no API for further channels. So the page renames one that it joins and does not need
 * (connect-initial.js), and takes that out of the host's stream.
 * Remove when its session builder takes a static channel.
 */
import { startsMessage } from "../session-helper.js";
import { FIRST_CHUNK, channelChunk } from "./packets.js";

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
    this.#writer.writeMessages(this.#channel, [message]);
  }
}
