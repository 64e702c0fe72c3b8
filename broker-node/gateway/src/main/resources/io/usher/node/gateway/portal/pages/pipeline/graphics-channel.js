// The channel of the graphics pipeline (MS-RDPEGFX): its capabilities, its frames, and the order of its commands.
import { Reader, expect, fourBytes, join, twoBytes } from "../bytes.js";
import { FramePacer } from "./frame-pacer.js";
import { LineGauge } from "./line-gauge.js";

export const GRAPHICS = "Microsoft::Windows::RDS::Graphics";

const HEADER = 8;
const [START_FRAME, END_FRAME, FRAME_ACKNOWLEDGE, RESET_GRAPHICS] = [11, 12, 13, 14];
const [CAPS_ADVERTISE, CAPS_CONFIRM] = [18, 19];
/** Later versions would allow H.264 in 4:4:4, which takes two pictures for each frame. */
const VERSION_8_1 = 0x80105;
const [SMALL_CACHE, AVC420_ENABLED] = [0x02, 0x10];
const QUEUE_DEPTH_UNKNOWN = 0;

// Bulk compression: MS-RDPEGFX 2.2.5.
const [SINGLE_SEGMENT, SEGMENTS] = [0xe0, 0xe1];
const UNCOMPRESSED = 0x04;

/** Of the messages that wait for the decoder of H.264. A host that heeds acknowledgements sends far less. */
const [MAX_WAITING, MAX_WAITING_BYTES] = [1 << 16, 64 << 20];

export class GraphicsChannel {
  #channel;
  #painter;
  #onFailure;
  #pacer;
  #gauge;
  #frames = 0;
  #hasDrawn = false;
  #queue = Promise.resolve();
  #waiting = { count: 0, bytes: 0 };

  /**
   * @param {import("./dynamic-channels.js").Channel} channel
   * @param {import("./painter.js").Painter} painter
   * @param {import("./pipeline.js").Devices} devices
   */
  constructor(channel, painter, { withVideo, onLineMeasured, onFailure }) {
    this.#channel = channel;
    this.#painter = painter;
    this.#onFailure = onFailure;
    this.#pacer = new FramePacer((id) =>
      this.#send(FRAME_ACKNOWLEDGE, [QUEUE_DEPTH_UNKNOWN, id, this.#frames].flatMap(fourBytes)));
    this.#gauge = new LineGauge(onLineMeasured);
    channel.closed.addEventListener("abort", () => painter.stop());
    const flags = SMALL_CACHE | (withVideo ? AVC420_ENABLED : 0);
    this.#send(CAPS_ADVERTISE, [...twoBytes(1), ...[VERSION_8_1, 4, flags].flatMap(fourBytes)]);
  }

  /**
   * @param {Reader} message
   * @param {number} began the time at which it began to arrive
   */
  receive(message, began) {
    const [waiting, bytes, arrived] = [this.#waiting, message.remaining, performance.now()];
    waiting.bytes += bytes;
    expect(++waiting.count <= MAX_WAITING && waiting.bytes <= MAX_WAITING_BYTES, "a host that waits for the decoder");
    this.#queue = this.#queue.then(async () => {
      waiting.count--;
      waiting.bytes -= bytes;
      await this.#obey(joinSegments(message), began, arrived);
      if (this.#painter.showsVideo) {
        this.#gauge.measure(bytes, arrived - began);
      }
    }).catch((error) => {
      if (!this.#channel.closed.aborted) {
        this.#onFailure(error);
      }
    });
  }

  /** @type {(input: Reader, began: number, arrived: number) => Promise<void>} */
  async #obey(input, began, arrived) {
    this.#painter.beginMessage();
    while (input.remaining > 0 && !this.#channel.closed.aborted) {
      const command = input.u16();
      const body = new Reader(input.take(input.skip(2).u32() - HEADER));
      if (command === START_FRAME) {
        this.#hasDrawn = false;
      } else if (command === END_FRAME) {
        this.#frames++;
        this.#pacer.frameEnded(body.u32(), arrived);
      } else if (command !== CAPS_CONFIRM && command !== RESET_GRAPHICS) {
        // The monitors follow from the surfaces, and the codecs from each bitmap.
        if (!this.#hasDrawn) {
          // xrdp starts a frame before it encodes it, which takes none of the line's time.
          this.#pacer.frameBegan(began);
        }
        this.#hasDrawn = true;
        this.#pacer.bitsArrived(arrived);
        await this.#painter.obey(command, body);
      }
    }
  }

  /**
   * @param {number} command
   * @param {number[]} body
   */
  #send(command, body) {
    this.#channel.send(join([twoBytes(command), twoBytes(0), fourBytes(HEADER + body.length), body]));
  }
}

/**
 * Linux hosts use the framing of bulk compression, but compress nothing.
 * @param {Reader} input
 */
function joinSegments(input) {
  /** @param {number} length */
  const segment = (length) => {
    expect(input.u8() === UNCOMPRESSED, "graphics without bulk compression");
    return input.take(length - 1);
  };
  const descriptor = input.u8();
  if (descriptor === SINGLE_SEGMENT) {
    return new Reader(segment(input.remaining));
  }
  expect(descriptor === SEGMENTS, "segments of graphics");
  const length = input.u16();
  input.skip(4);
  return new Reader(join(Array.from({ length }, () => segment(input.u32()))));
}
