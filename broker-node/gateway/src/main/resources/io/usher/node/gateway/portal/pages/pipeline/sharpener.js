/*
 * Makes a still picture sharp. An encoder of H.264 draws much change coarsely, and refines it with each later frame,
 * but the host sends none while nothing changes. So this asks for them.
 */
import { boundsOf } from "./rectangles.js";

/** @typedef {import("./rectangles.js").Rectangle} Rectangle */

/** A smaller frame, such as the echo of a key, is sharp at once. */
const COARSE_BYTES = 4_000;
/** The pause after which a motion counts as over, and that between two requests. */
const [STILL, BETWEEN] = [200, 50];
/** It is done after so many small answers in a row. The first ones after a motion can be small, too. */
const SMALL_ANSWERS = 5;
/** For an encoder that never settles. */
const MAX_ANSWERS = 30;

/** Of one surface. */
export class Sharpener {
  #refresh;
  /** @type {Rectangle | undefined} */
  #coarse;
  #answers = 0;
  #smallAnswers = 0;
  #hasAsked = false;
  #timer = 0;

  /** @param {(area: Rectangle) => void} refresh asks the host to draw it again */
  constructor(refresh) {
    this.#refresh = refresh;
  }

  /**
   * @param {Rectangle} area what a frame has drawn
   * @param {number} bytes its size
   */
  drawn(area, bytes) {
    if (this.#hasAsked || bytes >= COARSE_BYTES) {
      this.#coarse = boundsOf([area, this.#coarse ?? area]);
      this.#answers = this.#hasAsked ? this.#answers + 1 : 0;
      this.#smallAnswers = bytes < COARSE_BYTES ? this.#smallAnswers + 1 : 0;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#ask(), this.#hasAsked ? BETWEEN : STILL);
      this.#hasAsked = false;
    }
  }

  stop() {
    clearTimeout(this.#timer);
  }

  #ask() {
    if (this.#coarse && this.#answers < MAX_ANSWERS && this.#smallAnswers < SMALL_ANSWERS) {
      this.#hasAsked = true;
      this.#refresh(this.#coarse);
    } else {
      this.#coarse = undefined;
    }
  }
}
