// H.264 in 4:2:0 (MS-RDPEGFX 2.2.4.4), which the browser decodes.
import { readEdges, readRectangles } from "./rectangles.js";
import { withColours } from "./video-colours.js";

/** @typedef {import("./rectangles.js").Rectangle} Rectangle */

/** The High profile at level 5.1, which covers 4K. The stream states its own. */
export const CONFIG = { codec: "avc1.640033", optimizeForLatency: true };
const QUALITY_BYTES = 2;

/** The browser's decoder has failed, and another codec may work. */
export class VideoError extends Error {
  name = "VideoError";
}

/**
 * @param {import("../bytes.js").Reader} input
 * @returns {{ region: Rectangle[], data: Uint8Array }} the picture is undefined outside the region
 */
export function readVideoFrame(input) {
  const region = readRectangles(input, input.u32(), readEdges);
  return { region, data: input.skip(QUALITY_BYTES * region.length).take(input.remaining) };
}

/** The stream of one surface. It decodes one picture at a time. */
export class Video {
  /** @type {PromiseWithResolvers<VideoFrame> | undefined} */
  #awaited;
  #timeout;
  #count = 0;
  #decoder = new VideoDecoder({
    output: (picture) => {
      this.#awaited ? this.#awaited.resolve(picture) : picture.close();
      this.#awaited = undefined;
    },
    error: (error) => this.#awaited?.reject(error)
  });

  /** A decoder that holds a picture back would wait forever: the host sends no more until it is acknowledged. */
  constructor(timeout = 5_000) {
    this.#timeout = timeout;
  }

  /**
   * Resolves with a picture that the caller has to close, or fails with a VideoError.
   * @param {Uint8Array} data
   */
  async decode(data) {
    const { promise, reject } = this.#awaited = Promise.withResolvers();
    const timer = setTimeout(reject, this.#timeout, `no picture within ${this.#timeout} ms`);
    try {
      if (this.#count === 0) {
        this.#decoder.configure(CONFIG);
      }
      const type = this.#count === 0 ? "key" : "delta";
      this.#decoder.decode(new EncodedVideoChunk({ type, timestamp: this.#count++, data: withColours(data) }));
      return await promise;
    } catch (cause) {
      this.#awaited = undefined;
      throw new VideoError(`the browser cannot decode the host's H.264: ${cause}`);
    } finally {
      clearTimeout(timer);
    }
  }

  close() {
    this.#awaited?.reject("the surface is gone");
    if (this.#decoder.state !== "closed") {
      this.#decoder.close();
    }
  }
}
