// The two ways in which RDP writes a rectangle.
import { expect } from "../bytes.js";

/** @typedef {{ width: number, height: number }} Size */
/** @typedef {{ x: number, y: number } & Size} Rectangle */
/** @typedef {import("../bytes.js").Reader} Reader */

/** Each is compared with each row of tiles. */
export const MAX_RECTANGLES = 4096;

/** @type {(input: Reader) => Rectangle} */
export function readCornerAndSize(input) {
  return { x: input.u16(), y: input.u16(), width: input.u16(), height: input.u16() };
}

/** @type {(input: Reader) => Rectangle} */
export function readEdges(input) {
  const { x, y, width: right, height: bottom } = readCornerAndSize(input);
  expect(x <= right && y <= bottom, "a rectangle that ends after it begins");
  return { x, y, width: right - x, height: bottom - y };
}

/** @type {(input: Reader, count: number, read: (input: Reader) => Rectangle) => Rectangle[]} */
export function readRectangles(input, count, read) {
  expect(count <= MAX_RECTANGLES, `at most ${MAX_RECTANGLES} rectangles`);
  return Array.from({ length: count }, () => read(input));
}

/** @param {Size[]} sizes */
export function areaOf(sizes) {
  return sizes.reduce((sum, { width, height }) => sum + width * height, 0);
}

/** @type {(rectangles: Rectangle[]) => Rectangle} the smallest one around them all */
export function boundsOf(rectangles) {
  const [x, y] = [Math.min(...rectangles.map(({ x }) => x)), Math.min(...rectangles.map(({ y }) => y))];
  const right = Math.max(...rectangles.map((one) => one.x + one.width));
  return { x, y, width: right - x, height: Math.max(...rectangles.map((one) => one.y + one.height)) - y };
}
