/*
 * Draws classic and progressive RemoteFX with the tile decoder that the build compiles from src/main/assemblyscript.
 * That keeps no copy of the screen, so its memory is the same for any input.
 */
import { TILE_SIDE } from "./remotefx-message.js";

/** @typedef {import("./remotefx-message.js").Frame} Frame */
/** @typedef {import("./remotefx-message.js").Tile} Tile */
/** @typedef {Map<number, Uint8Array>} Coefficients of the latest tile in each place of a surface */
/** @typedef {"INPUT" | "QUANTIZATION" | "PLANES" | "EARLIER" | "STRIP" | "STRIP_WIDTH"} Constant */
/**
 * @typedef {Record<Constant, WebAssembly.Global<"i32">> & {
 *   memory: WebAssembly.Memory,
 *   decodeComponent(component: number, length: number, isRlgr3: boolean, isExtrapolated: boolean): void,
 *   addEarlier(): void,
 *   writeTile(left: number, isExtrapolated: boolean): void
 * }} Exports
 */

/** Three components of 16 bits. */
const COEFFICIENT_BYTES = 6 * TILE_SIDE * TILE_SIDE;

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
  #planes;
  #earlier;
  #strip;

  /** @param {WebAssembly.Instance} instance */
  constructor({ exports }) {
    this.#wasm = /** @type {Exports} */ (exports);
    const { memory: { buffer }, INPUT, QUANTIZATION, PLANES, EARLIER, STRIP, STRIP_WIDTH } = this.#wasm;
    this.#input = new Uint8Array(buffer, INPUT.value);
    this.#quantization = new Uint8Array(buffer, QUANTIZATION.value);
    this.#planes = new Uint8Array(buffer, PLANES.value, COEFFICIENT_BYTES);
    this.#earlier = new Uint8Array(buffer, EARLIER.value, COEFFICIENT_BYTES);
    const width = STRIP_WIDTH.value;
    this.#strip = new ImageData(new Uint8ClampedArray(buffer, STRIP.value, 4 * width * TILE_SIDE), width);
  }

  /**
   * @param {Frame} frame
   * @param {{ x: number, y: number }} origin of the frame on the canvas
   * @param {CanvasImageData} context
   * @param {Coefficients} [kept] for a codec that has difference tiles
   */
  draw(frame, origin, context, kept) {
    for (const run of adjacentTiles(frame.tiles, this.#strip.width)) {
      const { x, y } = run[0];
      for (const tile of run) {
        this.#decode(tile, frame);
        if (kept) {
          this.#keep(tile, kept);
        }
        this.#wasm.writeTile(tile.x - x, frame.isExtrapolated);
      }
      for (const rectangle of frame.region) {
        const [left, top] = [Math.max(rectangle.x - x, 0), Math.max(rectangle.y - y, 0)];
        const width = Math.min(rectangle.x + rectangle.width - x, run.length * TILE_SIDE) - left;
        const height = Math.min(rectangle.y + rectangle.height - y, TILE_SIDE) - top;
        if (width > 0 && height > 0) {
          context.putImageData(this.#strip, origin.x + x, origin.y + y, left, top, width, height);
        }
      }
    }
  }

  /** @type {(tile: Tile, frame: Frame) => void} */
  #decode({ components }, { isRlgr3, isExtrapolated }) {
    components.forEach(({ data, quantization }, component) => {
      this.#input.set(data);
      this.#quantization.set(quantization);
      this.#wasm.decodeComponent(component, data.length, isRlgr3, isExtrapolated);
    });
  }

  /** @type {(tile: Tile, kept: Coefficients) => void} */
  #keep({ x, y, isDifference }, kept) {
    const place = y << 16 | x;
    const coefficients = kept.get(place) ?? new Uint8Array(COEFFICIENT_BYTES);
    if (isDifference) {
      this.#earlier.set(coefficients);
      this.#wasm.addEarlier();
    }
    coefficients.set(this.#planes);
    kept.set(place, coefficients);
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
