// The part of the remote screen that a user of a touch screen has zoomed in on. The host does not learn of it.

/** @typedef {{ x: number, y: number }} Point */

const MAX_SCALE = 5;

export class Zoom {
  scale = 1;
  /** Of the picture's top left corner, in pixels of the page. */
  offset = { x: 0, y: 0 };
  #area = { width: 0, height: 0, covered: 0 };

  /** @param {{ width: number, height: number, covered: number }} area whose lowest rows a touch keyboard may cover */
  resize(area) {
    // As when the device is turned. The desktop then gets another size.
    this.scale = area.width === this.#area.width ? this.scale : 1;
    this.#area = area;
    this.pan({ x: 0, y: 0 });
  }

  /**
   * @param {number} scale
   * @param {Point} centre stays where it is; relative to the area
   */
  zoom(scale, centre) {
    const before = this.scale;
    this.scale = Math.min(MAX_SCALE, Math.max(1, scale));
    const growth = this.scale / before - 1;
    this.pan({ x: (this.offset.x - centre.x) * growth, y: (this.offset.y - centre.y) * growth });
  }

  /**
   * Moves the picture as far as its edges allow, and returns the rest of the distance.
   * @param {Point} distance
   */
  pan(distance) {
    const { width, height, covered } = this.#area;
    const wanted = { x: this.offset.x + distance.x, y: this.offset.y + distance.y };
    this.offset = {
      x: Math.min(0, Math.max(width * (1 - this.scale), wanted.x)),
      y: Math.min(0, Math.max(height * (1 - this.scale) - covered, wanted.y))
    };
    return { x: wanted.x - this.offset.x, y: wanted.y - this.offset.y };
  }
}
