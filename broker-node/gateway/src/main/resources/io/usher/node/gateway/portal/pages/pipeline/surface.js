// A picture on which the host draws.
import { expect } from "../bytes.js";
import { boundsOf } from "./rectangles.js";
import { TILE_SIDE } from "./remotefx-message.js";
import { Sharpener } from "./sharpener.js";
import { Video } from "./video.js";

/** @typedef {import("./rectangles.js").Rectangle} Rectangle */
/** @typedef {CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D} Context */

const MAX_SIDE = 8192;

/** Once it is on a monitor, it is that monitor's canvas, so no frame is copied. */
export class Surface {
  /** @type {Context | undefined} */
  #context;
  /** @type {Video | undefined} */
  #video;
  #sharpener;
  #isDeleted = false;
  /** @type {import("./remotefx.js").Coefficients} */
  #coefficients = new Map();
  /** @type {{ x: number, y: number } | undefined} its place on the desktop */
  origin;

  /**
   * @param {number} width
   * @param {number} height
   * @param {(area: Rectangle) => void} refresh asks the host to draw a part of the desktop again
   */
  constructor(width, height, refresh) {
    expect([width, height].every((side) => side > 0 && side <= MAX_SIDE),
      `a surface of up to ${MAX_SIDE} pixels a side`);
    this.width = width;
    this.height = height;
    this.#sharpener = new Sharpener((area) =>
      this.origin && refresh({ ...area, x: this.origin.x + area.x, y: this.origin.y + area.y }));
  }

  get context() {
    return this.#context ??= /** @type {Context} */ (new OffscreenCanvas(this.width, this.height).getContext("2d"));
  }

  /** @param {Context} monitor */
  showOn(monitor) {
    if (this.#context) {
      monitor.drawImage(this.#context.canvas, 0, 0);
    }
    this.#context = monitor;
  }

  /** @param {Rectangle} rectangle */
  requireInside(rectangle) {
    const { x, y, width, height } = rectangle;
    expect(width > 0 && height > 0 && x + width <= this.width && y + height <= this.height,
      "a rectangle inside its surface");
    return rectangle;
  }

  /** @param {Rectangle} rectangle */
  read(rectangle) {
    const { x, y, width, height } = this.requireInside(rectangle);
    return this.context.getImageData(x, y, width, height);
  }

  /**
   * @param {import("./remotefx-message.js").Frame} frame
   * @param {import("./remotefx.js").RemoteFxDecoder} decoder
   */
  drawTiles(frame, decoder) {
    expect(frame.tiles.every(({ x, y }) => x < this.width && y < this.height),
      `tiles of ${TILE_SIDE} pixels that begin inside their surface`);
    decoder.draw(frame, { x: 0, y: 0 }, this.context, this.#coefficients);
  }

  /** @param {{ region: Rectangle[], data: Uint8Array }} frame */
  async drawVideo({ region, data }) {
    const picture = await (this.#video ??= new Video()).decode(data);
    try {
      if (!this.#isDeleted && region.length > 0) {
        drawRegion(picture, region, this.context);
        this.#sharpener.drawn(boundsOf(region), data.length);
      }
    } finally {
      picture.close();
    }
  }

  delete() {
    this.#isDeleted = true;
    this.#sharpener.stop();
    this.#video?.close();
  }
}

/**
 * Browsers convert the whole picture for each call that draws a part of it, so this crops it and makes one call.
 * @type {(picture: VideoFrame, region: Rectangle[], context: Context) => void}
 */
function drawRegion(picture, region, context) {
  const bounds = boundsOf(region);
  // Four pixels share their colour.
  const [x, y] = [bounds.x & ~1, bounds.y & ~1];
  const width = Math.min(bounds.x + bounds.width + 1 & ~1, picture.codedWidth) - x;
  const height = Math.min(bounds.y + bounds.height + 1 & ~1, picture.codedHeight) - y;
  expect(width > 0 && height > 0, "a region inside its picture");
  const part = new VideoFrame(picture,
    { visibleRect: { x, y, width, height }, displayWidth: width, displayHeight: height });
  context.save();
  context.beginPath();
  region.forEach((one) => context.rect(one.x, one.y, one.width, one.height));
  context.clip();
  context.drawImage(part, x, y);
  context.restore();
  part.close();
}
