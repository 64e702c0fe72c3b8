/*
 * The client's side of RDP's sound channel, rdpsnd (MS-RDPEA), for 16-bit stereo PCM.
 *
 * Defect: IronRDP plays no sound, and ends the session when it gets any. It does join the channel if it has a printer,
 * so the page gives it one and takes the channel out of the host's stream.
 * Remove when its web client has a backend for rdpsnd.
 */
import { join, littleEndian, twoBytes } from "../bytes.js";
import { FIRST_CHUNK, LAST_CHUNK, channelChunk } from "./packets.js";

/** A message has its length in 16 bits. */
const MAX_MESSAGE = 0x10010;

const WAVE_INFO = 2;
const WAVE_CONFIRM = 5;
const TRAINING = 6;
const FORMATS = 7;
const QUALITY_MODE = 12;
const WAVE_2 = 13;
const WAVE_HEADER = 16;
const HOST_VERSION = 21;
const FORMATS_HEADER = 24;
const FORMAT_HEADER = 18;
const PCM = 1;
/** gnome-remote-desktop plays nothing to an older one. */
const VERSION = 8;
/** From this one on, the host waits for the quality that the client wants. */
const VERSION_WITH_QUALITY = 6;
const HIGH_QUALITY = 2;

/** The channel of one connection. */
export class SoundChannel {
  #writer;
  #play;
  #channel = 0;
  #message = new Uint8Array();
  #sampleRate = 0;
  /** @type {Uint8Array | undefined} */
  #waveInfo;

  /**
   * @param {import("./packets.js").ChannelWriter} writer
   * @param {(samples: Int16Array, sampleRate: number) => void} play gets left and right samples in turn
   */
  constructor(writer, play) {
    this.#writer = writer;
    this.#play = play;
  }

  /**
   * Returns whether a TPKT packet belongs to this channel.
   * @param {Uint8Array} packet
   */
  take(packet) {
    const chunk = channelChunk(packet);
    if (!chunk) {
      return false;
    }
    const { channel, flags, data } = chunk;
    // The host begins with its formats. The clipboard has a message of the same type, but with 0 for that length.
    if (!this.#channel && flags & FIRST_CHUNK && data[0] === FORMATS && littleEndian(data, 2) === data.length - 4) {
      this.#channel = channel;
    }
    if (channel !== this.#channel) {
      return false;
    }
    this.#message = join(flags & FIRST_CHUNK ? [data] : [this.#message.subarray(0, MAX_MESSAGE), data]);
    if (flags & LAST_CHUNK) {
      this.#receive(this.#message);
    }
    return true;
  }

  /** @param {Uint8Array<ArrayBuffer>} message */
  #receive(message) {
    const info = this.#waveInfo;
    this.#waveInfo = undefined;
    if (info) {
      // The first four bytes of the samples came with the Wave Info.
      this.#play(new Int16Array(join([info.subarray(12, 16), message.subarray(4, message.length & ~3)]).buffer),
        this.#sampleRate);
      this.#answer(WAVE_CONFIRM, [info[4], info[5], info[8], 0]);
    } else if (message[0] === WAVE_INFO && message.length >= WAVE_HEADER && this.#sampleRate) {
      this.#waveInfo = message;
    } else if (message[0] === WAVE_2 && message.length > WAVE_HEADER && this.#sampleRate) {
      this.#play(new Int16Array(message.slice(WAVE_HEADER, message.length & ~3).buffer), this.#sampleRate);
      this.#answer(WAVE_CONFIRM, [message[4], message[5], message[8], 0]);
    } else if (message[0] === TRAINING) {
      this.#answer(TRAINING, [...message.subarray(4, 8)]);
    } else if (message[0] === FORMATS) {
      this.#chooseFormat(message);
    }
  }

  /** @param {Uint8Array} offer */
  #chooseFormat(offer) {
    const formats = [];
    for (let at = FORMATS_HEADER; at + FORMAT_HEADER <= offer.length;) {
      formats.push(offer.subarray(at, at += FORMAT_HEADER + littleEndian(offer, at + 16)));
    }
    const chosen = formats.find((format) =>
      littleEndian(format, 0) === PCM && littleEndian(format, 2) === 2 && littleEndian(format, 14) === 16);
    this.#sampleRate = chosen ? littleEndian(chosen, 4) + 0x10000 * littleEndian(chosen, 6) : 0;
    const [isAlive, volume, pitchAndPort] = [[1, 0, 0, 0], [0xff, 0xff, 0xff, 0xff], [0, 0, 0, 0, 0, 0]];
    const version = Math.min(littleEndian(offer, HOST_VERSION), VERSION);
    this.#answer(FORMATS,
      [...isAlive, ...volume, ...pitchAndPort, chosen ? 1 : 0, 0, 0, ...twoBytes(version), 0, ...chosen ?? []]);
    if (version >= VERSION_WITH_QUALITY) {
      this.#answer(QUALITY_MODE, [HIGH_QUALITY, 0, 0, 0]);
    }
  }

  /**
   * @param {number} type
   * @param {number[]} body
   */
  #answer(type, body) {
    this.#writer.writeMessages(this.#channel, [Uint8Array.of(type, 0, ...twoBytes(body.length), ...body)]);
  }
}
