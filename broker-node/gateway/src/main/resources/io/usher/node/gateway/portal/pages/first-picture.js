// A new desktop is black until its programs have started.
import { pause } from "./api.js";
import { required } from "./elements.js";

const INTERVAL = 250;
// After that the picture is probably meant to be black.
const MAX_LOOKS = 120;
const SAMPLE = 16;
const FIRST_INTERVAL = 20;

/**
 * Says that the session is starting for as long as its picture is black.
 * @param {HTMLCanvasElement} canvas
 * @param {AbortSignal} ended
 */
export async function explainBlackPicture(canvas, ended) {
  await pause(INTERVAL);
  for (let looks = 0; looks < MAX_LOOKS && !ended.aborted && isBlack(canvas); looks++) {
    required("starting").hidden = false;
    await pause(INTERVAL);
  }
  required("starting").hidden = true;
}

/**
 * Resolves when the host has painted something, or the connection has ended.
 * @param {HTMLCanvasElement} canvas
 * @param {AbortSignal} ended
 */
export async function awaitPicture(canvas, ended) {
  for (let looks = 0; looks < MAX_LOOKS && !ended.aborted && isBlack(canvas); looks++) {
    await pause(Math.min(FIRST_INTERVAL * (1 + looks / 4), INTERVAL));
  }
}

/**
 * Until its layers change after the first picture, Chromium without a GPU repaints the whole screen for each key.
 * @param {HTMLCanvasElement} canvas
 * @param {Promise<void>} painted
 */
export async function giveOwnLayer(canvas, painted) {
  canvas.style.willChange = "";
  await painted;
  canvas.style.willChange = "transform";
}

/** @param {HTMLCanvasElement} canvas */
function isBlack(canvas) {
  const sample = /** @type {OffscreenCanvasRenderingContext2D} */ (
    new OffscreenCanvas(SAMPLE, SAMPLE).getContext("2d"));
  sample.drawImage(canvas, 0, 0, SAMPLE, SAMPLE);
  return sample.getImageData(0, 0, SAMPLE, SAMPLE).data.every((value, at) => value === 0 || at % 4 === 3);
}
