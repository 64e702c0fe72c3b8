/*
 * A host may give a desktop less than the size of the window. Stretching it by a few percent would blur all text.
 *
 * Defect: the element can fit its picture to the window, but not up to a limit. Remove when it has such a scale.
 */
import { required } from "../elements.js";

/**
 * Keeps the pixels of a new connection as large as they would be at the size that it has asked for.
 * @param {{ canvas: HTMLCanvasElement, ended: AbortSignal }} connection
 * @param {import("./library.js").Size} wanted
 */
export function keepNaturalSize({ canvas, ended }, wanted) {
  if (canvas.width === wanted.width && canvas.height === wanted.height) {
    return;
  }
  const { clientWidth, clientHeight } = required("stage");
  const scale = Math.min(clientWidth / wanted.width, clientHeight / wanted.height);
  const limit = new CSSStyleSheet();
  limit.replaceSync(`:has(> canvas) {
    min-width: 0 !important; max-width: ${canvas.width * scale}px !important;
    min-height: 0 !important; max-height: ${canvas.height * scale}px !important;
  }`);
  /** @type {ShadowRoot} */ (canvas.getRootNode()).adoptedStyleSheets.push(limit);
  ended.addEventListener("abort", () => limit.replaceSync(""));
}
