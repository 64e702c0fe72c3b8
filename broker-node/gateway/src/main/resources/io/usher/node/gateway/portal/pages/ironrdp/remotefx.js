/*
 * Draws RemoteFX frames with the tile decoder that the build compiles from src/main/assemblyscript. It keeps no copy of
 * the screen, so its memory is the same for any input.
 *
 * Defect: IronRDP's decoder is too slow for a moving picture, and keys wait for it.
 * Remove when IronRDP's own does as well in scripts/bench --tab.
 */
import { TILE_SIDE, readFrame } from "./remotefx-message.js";

/** @typedef {import("./remotefx-message.js").Tile} Tile */
/**
 * @typedef {Record<"INPUT" | "QUANTIZATION" | "STRIP" | "STRIP_WIDTH", WebAssembly.Global<"i32">> & {
 *   memory: WebAssembly.Memory,
 *   decodeComponent(component: number, length: number, isRlgr3: boolean): void,
 *   writeTile(left: number): void
 * }} Exports
 */

/** What a region without rectangles means. */
const WHOLE_SCREEN = [{ x: 0, y: 0, width: 0xffff, height: 0xffff }];

/** Resolves with nothing in a browser without WebAssembly SIMD. */
export async function loadDecoder() {
  try {
    const response = await fetch(new URL("../rdp/remotefx.wasm", import.meta.url));
    return new RemoteFxDecoder((await WebAssembly.instantiate(await response.arrayBuffer())).instance);
  } catch (error) {
    console.warn("using the slower RemoteFX decoder:", error);
    return undefined;
  }
}

export class RemoteFxDecoder {
  #wasm;
  #input;
  #quantization;
  #strip;

  /** @param {WebAssembly.Instance} instance */
  constructor({ exports }) {
    this.#wasm = /** @type {Exports} */ (exports);
    const { memory: { buffer }, INPUT, QUANTIZATION, STRIP, STRIP_WIDTH } = this.#wasm;
    this.#input = new Uint8Array(buffer, INPUT.value);
    this.#quantization = new Uint8Array(buffer, QUANTIZATION.value);
    const width = STRIP_WIDTH.value;
    this.#strip = new ImageData(new Uint8ClampedArray(buffer, STRIP.value, 4 * width * TILE_SIDE), width);
  }

  /**
   * @param {Uint8Array} message one frame without the codec's headers
   * @param {{ x: number, y: number }} origin of the frame on the canvas
   * @param {CanvasRenderingContext2D} context
   * @throws {RangeError} if the message is malformed, before anything is drawn
   */
  draw(message, origin, context) {
    const { region, tiles, isRlgr3 } = readFrame(message);
    for (const run of adjacentTiles(tiles, this.#strip.width)) {
      const { x, y } = run[0];
      run.forEach((tile) => this.#decode(tile, isRlgr3, tile.x - x));
      // What a tile holds outside the region is undefined.
      for (const rectangle of region.length > 0 ? region : WHOLE_SCREEN) {
        const [left, top] = [Math.max(rectangle.x - x, 0), Math.max(rectangle.y - y, 0)];
        const width = Math.min(rectangle.x + rectangle.width - x, run.length * TILE_SIDE) - left;
        const height = Math.min(rectangle.y + rectangle.height - y, TILE_SIDE) - top;
        if (width > 0 && height > 0) {
          context.putImageData(this.#strip, origin.x + x, origin.y + y, left, top, width, height);
        }
      }
    }
  }

  /**
   * @param {Tile} tile
   * @param {boolean} isRlgr3
   * @param {number} left where it goes in the strip
   */
  #decode({ components }, isRlgr3, left) {
    components.forEach(({ data, quantization }, component) => {
      this.#input.set(data);
      this.#quantization.set(quantization);
      this.#wasm.decodeComponent(component, data.length, isRlgr3);
    });
    this.#wasm.writeTile(left);
  }
}

/**
 * Groups tiles that follow each other from left to right.
 * @param {Tile[]} tiles
 * @param {number} maxWidth of a group
 */
function adjacentTiles(tiles, maxWidth) {
  /** @type {Tile[][]} */
  const runs = [];
  for (const tile of tiles) {
    const run = runs.at(-1) ?? [];
    const width = run.length * TILE_SIDE;
    if (tile.y === run[0]?.y && tile.x === run[0].x + width && width < maxWidth) {
      run.push(tile);
    } else {
      runs.push([tile]);
    }
  }
  return runs;
}
