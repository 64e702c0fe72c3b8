// Turns the gestures that noVNC's recognizer reports into pointer input and zoom.

/** @typedef {import("./zoom.js").Point} Point */
/** @typedef {{ type: string, clientX: number, clientY: number, magnitudeX?: number, magnitudeY?: number }} Gesture */
/**
 * @typedef {object} Surface
 * @property {import("./zoom.js").Zoom} zoom
 * @property {(point: Point) => Point} toDesktop
 * @property {(point: Point) => Point} toArea
 * @property {(inputs: import("./ironrdp/input.js").Input[]) => void} send
 */

const [LEFT, MIDDLE, RIGHT] = [0, 1, 2];
/** @type {Record<string, number>} */
const CLICKS = { onetap: LEFT, twotap: RIGHT, threetap: MIDDLE, longpress: RIGHT };
/** Two taps this close are a double click, for which hosts allow less distance than a finger manages. */
const DOUBLE_TAP = { milliseconds: 500, pixels: 24 };
const PIXELS_PER_NOTCH = 40;

export class Gestures {
  #surface;
  #lastTap = { x: 0, y: 0, time: -Infinity };
  /** How far two fingers have moved, and how much of that has not yet turned the wheel. */
  #moved = { x: 0, y: 0 };
  #unscrolled = { x: 0, y: 0 };
  #scalePerPixel = 1;

  /** @param {Surface} surface */
  constructor(surface) {
    this.#surface = surface;
  }

  /** @type {(gesture: Gesture, time: number) => void} */
  start({ type, clientX: x, clientY: y, magnitudeX = 0, magnitudeY = 0 }, time) {
    const { zoom, toDesktop, send } = this.#surface;
    if (type === "pinch") {
      this.#scalePerPixel = zoom.scale / Math.max(1, Math.hypot(magnitudeX, magnitudeY));
      return;
    }
    send([toDesktop(type === "onetap" ? this.#tapPoint({ x, y }, time) : { x, y })]);
    if (type in CLICKS) {
      send([{ button: CLICKS[type], isDown: true }, { button: CLICKS[type], isDown: false }]);
    } else if (type === "drag") {
      send([{ button: LEFT, isDown: true }]);
    } else {
      this.#moved = { x: 0, y: 0 };
      this.#unscrolled = { x: 0, y: 0 };
    }
  }

  /** @param {Gesture} gesture */
  move({ type, clientX: x, clientY: y, magnitudeX = 0, magnitudeY = 0 }) {
    const { zoom, toArea, toDesktop, send } = this.#surface;
    if (type === "drag") {
      send([toDesktop({ x, y })]);
    } else if (type === "pinch") {
      zoom.zoom(this.#scalePerPixel * Math.hypot(magnitudeX, magnitudeY), toArea({ x, y }));
    } else if (type === "twodrag") {
      // The picture moves up to its edge, and then the window under the fingers scrolls.
      const rest = zoom.pan({ x: magnitudeX - this.#moved.x, y: magnitudeY - this.#moved.y });
      this.#moved = { x: magnitudeX, y: magnitudeY };
      this.#scroll(Math.abs(magnitudeY) >= Math.abs(magnitudeX) ? "y" : "x", rest);
    }
  }

  /** @param {Gesture} gesture */
  end({ type, clientX: x, clientY: y }) {
    if (type === "drag") {
      this.#surface.send([this.#surface.toDesktop({ x, y }), { button: LEFT, isDown: false }]);
    }
  }

  /** @type {(point: Point, time: number) => Point} */
  #tapPoint(point, time) {
    const last = this.#lastTap;
    const isSecond = time - last.time < DOUBLE_TAP.milliseconds
      && Math.hypot(point.x - last.x, point.y - last.y) < DOUBLE_TAP.pixels;
    this.#lastTap = { ...isSecond ? last : point, time };
    return this.#lastTap;
  }

  /** @type {(axis: "x" | "y", distance: Point) => void} */
  #scroll(axis, distance) {
    const unscrolled = this.#unscrolled[axis] + distance[axis];
    const count = Math.trunc(Math.abs(unscrolled) / PIXELS_PER_NOTCH);
    this.#unscrolled[axis] = unscrolled % PIXELS_PER_NOTCH;
    // xrdp 0.9 takes each event for one notch. The content follows the fingers.
    this.#surface.send(Array(count).fill({ notches: -Math.sign(unscrolled), isVertical: axis === "y" }));
  }
}
