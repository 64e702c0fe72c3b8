/*
 * Decides whether an update is drawn by remotefx.js or by the RDP client.
 *
 * The client repaints whole rows from its own copy of the screen, which lacks what remotefx.js has drawn. So it gets
 * the canvas back before it draws again, and a host that keeps mixing codecs is left to it. It also draws every frame
 * with the codec's headers, usually only the first, so that it can take over at any time.
 *
 * Defect: see remotefx.js.
 * Remove with it.
 */
import { Reader, fourBytes, join, twoBytes } from "./bytes.js";
import { ignoreEmptyRegions } from "./empty-regions.js";
import { cropBitmaps } from "./padded-bitmaps.js";
import { hasHeaders } from "./remotefx-message.js";

/** @typedef {import("./packets.js").Update} Update */

export const BITMAP = 1;
const SURFACE_COMMANDS = 4;

// Surface commands: MS-RDPBCGR 2.2.9.2.
const SET_SURFACE_BITS = 1;
const FRAME_MARKER = 4;
const FRAME_BEGIN = 0;
const HAS_EXTENDED_HEADER = 1;
const EXTENDED_HEADER = 24;
// The ids that the client gives the codecs.
const UNCOMPRESSED = 0;
const REMOTEFX = 3;

/** Each takes about as long as a frame in the client. */
const MAX_HANDOVERS = 3;

/** The picture of one connection. */
export class Graphics {
  #canvas;
  #acks;
  #decoder;
  #handovers = 0;
  #isClientStale = false;
  /** Whether the client has yet to draw something, which would cover a later frame. */
  #isClientBusy = false;
  #isStopped = false;

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {import("./frame-acks.js").FrameAcks} acks
   * @param {import("./remotefx.js").RemoteFxDecoder} [decoder]
   */
  constructor(canvas, acks, decoder) {
    this.#canvas = canvas;
    this.#acks = acks;
    this.#decoder = decoder;
  }

  clientCaughtUp() {
    this.#isClientBusy = false;
  }

  stop() {
    this.#isStopped = true;
  }

  /**
   * Returns the updates that the client gets in place of this one.
   * @param {Update} update
   * @returns {Update[]}
   */
  filter(update) {
    const { code, data } = update;
    if (this.#isStopped) {
      return [];
    }
    if (code !== SURFACE_COMMANDS) {
      return code === BITMAP ? this.#leaveToClient({ code, data: cropBitmaps(data) }) : [update];
    }
    const passed = [];
    for (const input = new Reader(data); input.remaining > 0;) {
      const start = input.position;
      if (input.u16() === FRAME_MARKER) {
        this.#markFrame(input.u16(), input.remaining > 0 ? input.u32() : 0);
      } else if (!this.#drawBits(input)) {
        passed.push(...this.#leaveToClient({ code, data: data.subarray(start, input.position) }));
      }
    }
    return passed;
  }

  /**
   * @param {number} action
   * @param {number} id
   */
  #markFrame(action, id) {
    if (action === FRAME_BEGIN) {
      this.#acks.frameBegan();
    } else {
      this.#acks.frameEnded(id);
    }
  }

  /**
   * Reads a surface bits command, and returns whether it has been drawn.
   * @param {Reader} input
   */
  #drawBits(input) {
    const origin = { x: input.u16(), y: input.u16() };
    const flags = input.skip(5).u8();
    const codec = input.skip(1).u8();
    const length = input.skip(4).u32();
    const message = input.skip(flags & HAS_EXTENDED_HEADER ? EXTENDED_HEADER : 0).take(length);
    if (codec !== REMOTEFX) {
      return false;
    }
    if (this.#decoder && !this.#isClientBusy && !hasHeaders(message)) {
      try {
        this.#decoder.draw(message, origin, this.#context);
        this.#isClientStale = true;
        return true;
      } catch (error) {
        this.#giveUpDecoder(error);
      }
    }
    ignoreEmptyRegions(message);
    return false;
  }

  /** @param {Update} update */
  #leaveToClient(update) {
    this.#isClientBusy = true;
    if (!this.#isClientStale) {
      return [update];
    }
    this.#isClientStale = false;
    if (++this.#handovers === MAX_HANDOVERS) {
      this.#giveUpDecoder("the host mixes codecs");
    }
    return [asUpdate(this.#context.getImageData(0, 0, this.#canvas.width, this.#canvas.height)), update];
  }

  /** @param {unknown} cause */
  #giveUpDecoder(cause) {
    console.warn("using the slower RemoteFX decoder:", cause);
    this.#decoder = undefined;
  }

  get #context() {
    return /** @type {CanvasRenderingContext2D} */ (this.#canvas.getContext("2d"));
  }
}

/**
 * RDP has the bottom row first, and blue before red.
 * @param {ImageData} picture
 */
function asUpdate({ width, height, data }) {
  const pixels = new Uint8Array(data.length);
  for (let row = 0; row < height; row++) {
    pixels.set(data.subarray(4 * width * row, 4 * width * (row + 1)), 4 * width * (height - 1 - row));
  }
  for (let at = 0; at < pixels.length; at += 4) {
    const red = pixels[at];
    pixels[at] = pixels[at + 2];
    pixels[at + 2] = red;
  }
  const header = [...[SET_SURFACE_BITS, 0, 0, width, height].flatMap(twoBytes), 32, 0, 0, UNCOMPRESSED,
    ...[width, height].flatMap(twoBytes), ...fourBytes(pixels.length)];
  return { code: SURFACE_COMMANDS, data: join([header, pixels]) };
}
