// Gives the host a microphone (MS-RDPEAI), in 16-bit PCM. Hosts open the channel only while a program records.
import { Reader, fourBytes, join } from "../bytes.js";
import { MAX_SENT_BYTES } from "./dynamic-channels.js";

/**
 * Records one channel, with levels from -1 to 1, until "ended".
 * @typedef {(sampleRate: number, onSamples: (samples: Float32Array) => void, ended: AbortSignal) => void} Recorder
 */
/** @typedef {{ bytes: Uint8Array, channels: number, sampleRate: number, isUsable: boolean }} Format */

export const AUDIO_INPUT = "AUDIO_INPUT";

const [VERSION, FORMATS, OPEN, OPEN_REPLY, INCOMING_DATA, DATA, FORMAT_CHANGE] = [1, 2, 3, 4, 5, 6, 7];
const FORMATS_HEADER = 9;
const FORMAT_HEADER = 16;
const PCM = 1;
/** What every browser can record at. */
const [MIN_RATE, MAX_RATE] = [8_000, 96_000];
/** In whole samples of up to two channels, behind the type of the message. */
const DATA_BYTES = MAX_SENT_BYTES - 1 & ~3;

export class AudioInput {
  #channel;
  #record;
  /** @type {Format | undefined} */
  #format;
  #isOpen = false;

  /**
   * @param {import("./dynamic-channels.js").Channel} channel
   * @param {Recorder} record
   */
  constructor(channel, record) {
    this.#channel = channel;
    this.#record = record;
  }

  /** @param {Reader} message */
  receive(message) {
    const type = message.u8();
    if (type === VERSION) {
      this.#channel.send([VERSION, ...fourBytes(1)]);
    } else if (type === FORMATS && !this.#format) {
      this.#chooseFormat(message);
    } else if (type === OPEN && this.#format && !this.#isOpen) {
      const { sampleRate, channels } = this.#format;
      this.#isOpen = true;
      this.#channel.send([FORMAT_CHANGE, ...fourBytes(0)], [OPEN_REPLY, ...fourBytes(0)]);
      this.#record(sampleRate, (samples) => this.#send(samples, channels), this.#channel.closed);
    }
  }

  /** @param {Reader} offer */
  #chooseFormat(offer) {
    let left = offer.u32();
    for (offer.skip(4); left > 0; left--) {
      const format = readFormat(offer);
      if (format.isUsable) {
        this.#format = format;
        const bytes = join([format.bytes, [0, 0]]);
        const header = [FORMATS, ...fourBytes(1), ...fourBytes(FORMATS_HEADER + bytes.length)];
        this.#channel.send([INCOMING_DATA], join([header, bytes]));
        return;
      }
    }
    // xrdp 0.10.1 would use the first format of an empty list.
    this.#channel.close();
  }

  /**
   * @param {Float32Array} samples
   * @param {number} channels
   */
  #send(samples, channels) {
    const levels = Int16Array.from({ length: channels * samples.length },
      (_, at) => 0x7fff * Math.max(-1, Math.min(1, samples[Math.floor(at / channels)])));
    const bytes = new Uint8Array(levels.buffer);
    const messages = [];
    for (let at = 0; at < bytes.length; at += DATA_BYTES) {
      messages.push([INCOMING_DATA], join([[DATA], bytes.subarray(at, at + DATA_BYTES)]));
    }
    this.#channel.send(...messages);
  }
}

/** @type {(offer: Reader) => Format} */
function readFormat(offer) {
  const bytes = offer.take(FORMAT_HEADER);
  offer.skip(offer.u16());
  const fields = new Reader(bytes);
  const [tag, channels, sampleRate, bits] = [fields.u16(), fields.u16(), fields.u32(), fields.skip(6).u16()];
  const isUsable = tag === PCM && bits === 16 && [1, 2].includes(channels)
    && sampleRate >= MIN_RATE && sampleRate <= MAX_RATE;
  return { bytes, channels, sampleRate, isUsable };
}
