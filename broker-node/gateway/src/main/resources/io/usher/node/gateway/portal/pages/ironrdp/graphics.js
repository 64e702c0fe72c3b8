/*
 * Decides whether an update is drawn by pipeline/remotefx.js or by the RDP client.
 *
 * The client repaints whole rows from its own copy of the screen, which lacks what remotefx.js has drawn. So it gets
 * the canvas back before it draws again, and a host that keeps mixing codecs is left to it.
 *
 * Defect: IronRDP's decoder is too slow for a moving picture, and keys wait for it.
 * Remove when IronRDP's own does as well in scripts/bench --tab.
 */
import { Reader, fourBytes, join, twoBytes } from "../bytes.js";
import { ignoreEmptyRegions } from "./empty-regions.js";
import { cropBitmaps } from "./padded-bitmaps.js";
import { headersOf, readFrame } from "../pipeline/remotefx-message.js";

/** @typedef {import("./packets.js").Update} Update */
/** @typedef {import("../pipeline/rectangles.js").Rectangle} Rectangle */
/** @typedef {Rectangle & { depth: number, codec: number, data: Uint8Array }} Bits */

export const BITMAP = 1;
const SURFACE_COMMANDS = 4;

// Surface commands: MS-RDPBCGR 2.2.9.2.
const STREAM_SURFACE_BITS = 6;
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
  #pacer;
  #decoder;
  #handovers = 0;
  #isClientStale = false;
  /** @type {Uint8Array} the codec's headers, which come with the first frame, until the client has got them */
  #headers = new Uint8Array();
  /** Whether the client has yet to draw something, which would cover a later frame. */
  #isClientBusy = false;
  #isStopped = false;

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {import("../pipeline/frame-pacer.js").FramePacer} pacer
   * @param {import("../pipeline/remotefx.js").RemoteFxDecoder} [decoder]
   */
  constructor(canvas, pacer, decoder) {
    this.#canvas = canvas;
    this.#pacer = pacer;
    this.#decoder = decoder;
  }

  clientCaughtUp() {
    this.#isClientBusy = false;
  }

  /** The client clears the canvas when it starts. */
  clientWillStart() {
    this.#isClientBusy = true;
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
      if (input.u16() === FRAME_MARKER) {
        this.#markFrame(input.u16(), input.remaining > 0 ? input.u32() : 0);
      } else {
        const bits = readBits(input);
        this.#pacer.bitsArrived();
        passed.push(...bits.codec === REMOTEFX ? this.#drawRemoteFx(bits) : this.#leaveToClient(asUpdate(bits)));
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
      this.#pacer.frameBegan();
    } else {
      this.#pacer.frameEnded(id);
    }
  }

  /** @param {Bits} bits */
  #drawRemoteFx(bits) {
    const headers = headersOf(bits.data);
    const frame = bits.data.subarray(headers.length);
    this.#headers = headers.length > 0 ? headers.slice() : this.#headers;
    if (this.#decoder && !this.#isClientBusy) {
      try {
        this.#decoder.draw(readFrame(frame), bits, this.#context);
        this.#isClientStale = true;
        return [];
      } catch (error) {
        this.#giveUpDecoder(error);
      }
    }
    ignoreEmptyRegions(frame);
    const data = join([this.#headers, frame]);
    this.#headers = new Uint8Array();
    return this.#leaveToClient(asUpdate({ ...bits, data }));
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
    return [asUpdate(asBits(this.#context.getImageData(0, 0, this.#canvas.width, this.#canvas.height))), update];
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
 * @param {Reader} input behind the type of a surface bits command
 * @returns {Bits}
 */
function readBits(input) {
  const [x, y] = [input.u16(), input.u16()];
  const [depth, flags, , codec] = input.skip(4).take(4);
  const [width, height, length] = [input.u16(), input.u16(), input.u32()];
  const data = input.skip(flags & HAS_EXTENDED_HEADER ? EXTENDED_HEADER : 0).take(length);
  return { x, y, width, height, depth, codec, data };
}

/** @param {Bits} bits */
function asUpdate({ x, y, width, height, depth, codec, data }) {
  const header = [...[STREAM_SURFACE_BITS, x, y, x + width, y + height].flatMap(twoBytes), depth, 0, 0, codec,
    ...[width, height].flatMap(twoBytes), ...fourBytes(data.length)];
  return { code: SURFACE_COMMANDS, data: join([header, data]) };
}

/**
 * RDP has the bottom row first, and blue before red.
 * @param {ImageData} picture
 */
function asBits({ width, height, data }) {
  const pixels = new Uint8Array(data.length);
  for (let row = 0; row < height; row++) {
    pixels.set(data.subarray(4 * width * row, 4 * width * (row + 1)), 4 * width * (height - 1 - row));
  }
  for (let at = 0; at < pixels.length; at += 4) {
    const red = pixels[at];
    pixels[at] = pixels[at + 2];
    pixels[at + 2] = red;
  }
  return { x: 0, y: 0, width, height, depth: 32, codec: UNCOMPRESSED, data: pixels };
}
