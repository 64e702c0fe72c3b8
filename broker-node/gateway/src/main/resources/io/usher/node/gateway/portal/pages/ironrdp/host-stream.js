// Shows the host's packets to the workarounds that have to see them before the RDP client does.
import { TPKT, littleEndian } from "../bytes.js";
import { FramePacer } from "../pipeline/frame-pacer.js";
import { BITMAP, Graphics } from "./graphics.js";
import { HelperChannel } from "./helper-channel.js";
import {
  ChannelWriter, IO_CHANNEL, PacketSplitter, UpdateAssembler, channelChunk, channelData, updatePackets
} from "./packets.js";
import { PipelineChannel, padDeactivateAll } from "./pipeline-channel.js";
import { Share } from "./share.js";
import { SoundChannel } from "./sound-channel.js";

/** The clipboard's Monitor Ready PDU (MS-RDPECLIP 2.2.2.2). */
const MONITOR_READY = [1, 0, 0, 0, 0, 0, 0, 0];

// The share headers: MS-RDPBCGR 2.2.8.1.1.1.
const DEMAND_ACTIVE = 0x11;
const DEACTIVATE_ALL = 0x16;
const DATA = 0x17;
const SHARE_ID = 6;
const DATA_TYPE = 14;
const UPDATE = 2;
/** The last packet of the connection sequence. */
const FONT_MAP = 0x28;
const DATA_HEADER = 18;

/**
 * @typedef {object} Outputs
 * @property {(packet: Uint8Array<ArrayBuffer>) => void} send to the host
 * @property {(samples: Int16Array, sampleRate: number) => void} play
 * @property {() => void} onClipboardReady
 * @property {HTMLCanvasElement} canvas
 * @property {import("../pipeline/remotefx.js").RemoteFxDecoder} [decoder]
 * @property {import("./remote-text.js").RemoteText} [text]
 */

/** The stream of one connection. */
export class HostStream {
  #splitter = new PacketSplitter();
  #assembler = new UpdateAssembler();
  #writer;
  #sound;
  #share;
  #pacer = new FramePacer((frame) => this.#share.acknowledge(frame));
  #graphics;
  /** @type {PipelineChannel | undefined} */
  #dynamic;
  #text;
  #onClipboardReady;

  /** @param {Outputs} outputs */
  constructor({ send, play, onClipboardReady, canvas, decoder, text }) {
    this.#writer = new ChannelWriter(send);
    this.#sound = new SoundChannel(this.#writer, play);
    this.helperChannel = new HelperChannel(this.#writer);
    this.#share = new Share(this.#writer);
    this.#graphics = new Graphics(canvas, this.#pacer, decoder);
    this.#text = text;
    this.#onClipboardReady = onClipboardReady;
  }

  /** @param {Omit<import("../pipeline/pipeline.js").Devices, "refresh">} devices */
  startPipeline(devices) {
    this.#dynamic = new PipelineChannel(this.#writer, { ...devices, refresh: (area) => this.#share.refresh(area) });
    return this.#dynamic.pipeline;
  }

  /**
   * Takes the next message of the socket, and returns the packets for the RDP client.
   * @param {Uint8Array} bytes may be edited in place
   * @throws {RangeError} if they are not valid RDP
   */
  filter(bytes) {
    // The client works in microtasks, which all run before the next message.
    this.#graphics.clientCaughtUp();
    return this.#splitter.split(bytes).flatMap((packet) => packet[0] === TPKT
      ? this.#onSlowPath(packet)
      : this.#assembler.assemble(packet).flatMap((update) => this.#onUpdate(update)));
  }

  /** Leaves the canvas to the next connection. */
  stopDrawing() {
    this.#graphics.stop();
    this.#dynamic?.pipeline.stop();
  }

  /** @param {import("./packets.js").Update} update */
  #onUpdate(update) {
    return this.#graphics.filter(update).flatMap(updatePackets);
  }

  /** @param {Uint8Array} packet */
  #onSlowPath(packet) {
    this.#writer.observe(packet);
    const sent = channelData(packet);
    if (sent?.channel === IO_CHANNEL) {
      const { data } = sent;
      if (littleEndian(data, 2) === DEMAND_ACTIVE) {
        this.#share.id = data.slice(SHARE_ID, SHARE_ID + 4);
        this.#pacer.forgetFrames();
        this.#text?.activate(data);
      } else if (littleEndian(data, 2) === DEACTIVATE_ALL) {
        return [padDeactivateAll(packet, data)];
      } else if (littleEndian(data, 2) === DATA && data[DATA_TYPE] === FONT_MAP) {
        this.#graphics.clientWillStart();
      } else if (littleEndian(data, 2) === DATA && data[DATA_TYPE] === UPDATE && data[DATA_HEADER] === BITMAP) {
        return this.#onUpdate({ code: BITMAP, data: data.subarray(DATA_HEADER) });
      }
    } else if (this.#dynamic?.take(packet) || this.helperChannel.take(packet) || this.#sound.take(packet)) {
      return [];
    } else if (isMonitorReady(packet)) {
      this.#onClipboardReady();
    }
    return this.#text?.take(packet) ? [] : [packet];
  }
}

/** @param {Uint8Array} packet */
function isMonitorReady(packet) {
  const data = channelChunk(packet)?.data;
  return MONITOR_READY.every((byte, at) => data?.[at] === byte);
}
