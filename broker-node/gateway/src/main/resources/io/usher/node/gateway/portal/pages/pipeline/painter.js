// Carries out the commands of the graphics pipeline that concern surfaces and their cache (MS-RDPEGFX 2.2.2).
import { Reader, expect } from "../bytes.js";
import { decodePlanar } from "./planar.js";
import { progressiveFrames } from "./progressive.js";
import { areaOf, readEdges, readRectangles } from "./rectangles.js";
import { TILE_SIDE } from "./remotefx-message.js";
import { Surface } from "./surface.js";
import { readVideoFrame } from "./video.js";

/** @typedef {import("./rectangles.js").Rectangle} Rectangle */
/**
 * Returns the canvas of the monitor in that part of the desktop, which then has that size.
 * @typedef {(place: Rectangle) => import("./surface.js").Context | undefined} Monitors
 */

const [WIRE_TO_SURFACE_1, WIRE_TO_SURFACE_2, DELETE_ENCODING_CONTEXT, SOLID_FILL, SURFACE_TO_SURFACE] = [1, 2, 3, 4, 5];
const [SURFACE_TO_CACHE, CACHE_TO_SURFACE, EVICT_CACHE_ENTRY, CREATE_SURFACE, DELETE_SURFACE] = [6, 7, 8, 9, 10];
const MAP_SURFACE_TO_OUTPUT = 15;
const [PROGRESSIVE, PLANAR, AVC420] = [9, 10, 11];

const MAX_SURFACES = 16;
/** In all surfaces: RDP's largest monitor. */
const MAX_PIXELS = 8192 * 8192;
/** The small cache of MS-RDPEGFX 3.3.1.4. */
const [CACHE_SLOTS, CACHE_PIXELS] = [4096, 4 << 20];

export class Painter {
  #devices;
  /** @type {Map<number, Surface>} */
  #surfaces = new Map();
  /** @type {Map<number, ImageData>} */
  #cache = new Map();
  #cachedPixels = 0;
  #drawnPixels = 0;
  showsVideo = false;

  /** @param {import("./pipeline.js").Devices} devices */
  constructor(devices) {
    this.#devices = devices;
  }

  /** The sizes of the desktop's monitors, from left to right. */
  get layout() {
    return [...this.#surfaces.values()]
      .flatMap(({ origin, width, height }) => origin ? { ...origin, width, height } : [])
      .sort((one, other) => one.x - other.x).map(({ width, height }) => ({ width, height }));
  }

  beginMessage() {
    this.#drawnPixels = 0;
  }

  /**
   * @param {number} command
   * @param {Reader} input
   * @returns {Promise<void> | void} a promise if later commands have to wait
   */
  obey(command, input) {
    switch (command) {
      case WIRE_TO_SURFACE_1: return this.#drawBitmap(input);
      case WIRE_TO_SURFACE_2: return this.#drawProgressive(input);
      // Simple tiles have no context beyond their surface.
      case DELETE_ENCODING_CONTEXT: return undefined;
      case SOLID_FILL: return this.#fill(input);
      case SURFACE_TO_SURFACE: return this.#copy(input);
      case SURFACE_TO_CACHE: return this.#store(input);
      case CACHE_TO_SURFACE: return this.#recall(input);
      case EVICT_CACHE_ENTRY: return this.#evict(input.u16());
      case CREATE_SURFACE: return this.#create(input);
      case DELETE_SURFACE: return this.#delete(input.u16());
      case MAP_SURFACE_TO_OUTPUT: return this.#map(input);
      default: return expect(false, `a known graphics command, not ${command}`);
    }
  }

  stop() {
    [...this.#surfaces.keys()].forEach((id) => this.#delete(id));
  }

  /**
   * A few bytes can ask for any amount of drawing, during which the page would hang.
   * @param {number} pixels
   */
  #allow(pixels) {
    this.#drawnPixels += pixels;
    expect(this.#drawnPixels <= 2 * MAX_PIXELS, `a message that draws at most ${2 * MAX_PIXELS} pixels`);
  }

  /** @param {Reader} input */
  #surface(input) {
    const surface = this.#surfaces.get(input.u16());
    expect(surface !== undefined, "a surface that exists");
    return surface;
  }

  /** @param {Reader} input */
  #drawBitmap(input) {
    const [surface, codec] = [this.#surface(input), input.u16()];
    const place = surface.requireInside(readEdges(input.skip(1)));
    const data = new Reader(input.take(input.u32()));
    if (codec === AVC420) {
      this.#allow(areaOf([surface]));
      this.showsVideo = true;
      return surface.drawVideo(readVideoFrame(data));
    }
    expect(codec === PLANAR, `the planar codec or H.264 in 4:2:0, not codec ${codec}`);
    this.#allow(areaOf([place]));
    return surface.context.putImageData(decodePlanar(data, place), place.x, place.y);
  }

  /** @param {Reader} input */
  #drawProgressive(input) {
    const [surface, codec] = [this.#surface(input), input.u16()];
    expect(codec === PROGRESSIVE, `the progressive codec, not codec ${codec}`);
    for (const frame of progressiveFrames(new Reader(input.take(input.skip(5).u32())))) {
      this.#allow(areaOf(frame.region) + TILE_SIDE * TILE_SIDE * frame.tiles.length);
      surface.drawTiles(frame, this.#devices.decoder);
    }
  }

  /** @param {Reader} input */
  #fill(input) {
    const [{ context }, [blue, green, red]] = [this.#surface(input), input.take(4)];
    const rectangles = readRectangles(input, input.u16(), readEdges);
    this.#allow(areaOf(rectangles));
    context.fillStyle = `rgb(${red} ${green} ${blue})`;
    rectangles.forEach(({ x, y, width, height }) => context.fillRect(x, y, width, height));
  }

  /** @param {Reader} input */
  #copy(input) {
    const [source, target] = [this.#surface(input), this.#surface(input)];
    this.#stamp(this.#read(source, input), target, input);
  }

  /** @type {(surface: Surface, input: Reader) => ImageData} */
  #read(surface, input) {
    const rectangle = readEdges(input);
    this.#allow(areaOf([rectangle]));
    return surface.read(rectangle);
  }

  /** @type {(picture: ImageData, target: Surface, input: Reader) => void} at each of a list of points */
  #stamp(picture, target, input) {
    const count = input.u16();
    this.#allow(count * areaOf([picture]));
    for (let left = count; left > 0; left--) {
      target.context.putImageData(picture, input.u16(), input.u16());
    }
  }

  /** @param {Reader} input */
  #store(input) {
    const [surface, slot] = [this.#surface(input), input.skip(8).u16()];
    const picture = this.#read(surface, input);
    this.#evict(slot);
    this.#cachedPixels += areaOf([picture]);
    expect(slot <= CACHE_SLOTS && this.#cachedPixels <= CACHE_PIXELS, "bitmaps that fit the cache");
    this.#cache.set(slot, picture);
  }

  /** @param {Reader} input */
  #recall(input) {
    const picture = this.#cache.get(input.u16());
    expect(picture !== undefined, "a bitmap that is in the cache");
    this.#stamp(picture, this.#surface(input), input);
  }

  /** @param {number} slot */
  #evict(slot) {
    const picture = this.#cache.get(slot);
    this.#cachedPixels -= picture ? areaOf([picture]) : 0;
    this.#cache.delete(slot);
  }

  /** @param {Reader} input */
  #create(input) {
    const id = input.u16();
    this.#delete(id);
    this.#surfaces.set(id, new Surface(input.u16(), input.u16(), this.#devices.refresh));
    expect(this.#surfaces.size <= MAX_SURFACES && areaOf([...this.#surfaces.values()]) <= MAX_PIXELS,
      `at most ${MAX_SURFACES} surfaces, with ${MAX_PIXELS} pixels in all`);
  }

  /** @param {number} id */
  #delete(id) {
    this.#surfaces.get(id)?.delete();
    this.#surfaces.delete(id);
  }

  /** @param {Reader} input */
  #map(input) {
    const surface = this.#surface(input);
    const { width, height } = surface;
    this.#allow(width * height);
    surface.origin = { x: input.skip(2).u32(), y: input.u32() };
    const monitor = this.#devices.monitors({ ...surface.origin, width, height });
    if (monitor) {
      surface.showOn(monitor);
    }
  }
}
