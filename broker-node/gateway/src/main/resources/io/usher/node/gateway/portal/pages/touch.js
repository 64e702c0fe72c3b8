// Lets a touch screen act as the desktop's mouse.
import { Gestures } from "./gestures.js";
import { sendInput } from "./ironrdp/input.js";
// @ts-expect-error not among the sources
import GestureHandler from "./rdp/gesturehandler.js";
import { Zoom } from "./zoom.js";

/** @typedef {import("./zoom.js").Point} Point */

/** @param {HTMLElement} view the RDP client's element */
export function setUpTouch(view) {
  const canvas = /** @type {HTMLCanvasElement} */ (view.shadowRoot?.querySelector("canvas"));
  const area = /** @type {HTMLElement} */ (canvas.parentElement);
  const zoom = new Zoom();
  const gestures = new Gestures({
    zoom, send: sendInput, toDesktop: (point) => toDesktop(canvas, point), toArea: (point) => relative(area, point)
  });
  const update = () => {
    const { width, height, bottom } = area.getBoundingClientRect();
    const visibleBottom = visualViewport ? visualViewport.offsetTop + visualViewport.height : bottom;
    zoom.resize({ width, height, covered: Math.max(0, Math.floor(bottom - visibleBottom)) });
    const { scale, offset: { x, y } } = zoom;
    canvas.style.transform = scale === 1 && y === 0 ? "" : `translate(${x}px, ${y}px) scale(${scale})`;
  };
  Object.assign(canvas.style, { touchAction: "none", transformOrigin: "0 0" });
  new GestureHandler().attach(canvas);
  for (const phase of /** @type {const} */ (["start", "move", "end"])) {
    canvas.addEventListener(`gesture${phase}`, (event) => {
      // Safari has events of its own with these names.
      if (event instanceof CustomEvent) {
        gestures[phase](event.detail, event.timeStamp);
        update();
      }
    });
  }
  // A touch keyboard stays open while its field has the focus.
  canvas.addEventListener("touchstart", () => document.activeElement?.matches("textarea") || view.focus());
  new ResizeObserver(update).observe(area);
  visualViewport?.addEventListener("resize", update);
}

/** @type {(element: Element, point: Point) => Point} */
function relative(element, { x, y }) {
  const { left, top } = element.getBoundingClientRect();
  return { x: x - left, y: y - top };
}

/** @type {(canvas: HTMLCanvasElement, point: Point) => Point} a finger can drag beyond the edge */
function toDesktop(canvas, point) {
  const { x, y } = relative(canvas, point);
  const scale = canvas.width / canvas.getBoundingClientRect().width;
  return {
    x: Math.min(canvas.width - 1, Math.max(0, Math.round(x * scale))),
    y: Math.min(canvas.height - 1, Math.max(0, Math.round(y * scale)))
  };
}
