// Keeps the monitors of a connection with the graphics pipeline as large as the page's windows.
import { sizeFor } from "./desktop-size.js";
import { required } from "./elements.js";
import { fitScreen, view } from "./ironrdp/element.js";
import { closeSecondMonitor, offerSecondMonitor, secondMonitor } from "./second-monitor.js";

/** @type {import("./pipeline/pipeline.js").Pipeline | undefined} of the connection that shows the desktop */
let current;

/** @param {import("./ironrdp/connection.js").Connection & { multipleMonitors?: boolean }} connection */
export function useMonitors({ pipeline, canvas, multipleMonitors, painted }) {
  current = pipeline;
  const isPossible = Boolean(pipeline && multipleMonitors);
  required("second-monitor").hidden = !isPossible;
  if (isPossible) {
    offerSecondMonitor(canvas, arrangeMonitors);
    painted.then(() => secondMonitor() && arrangeMonitors());
  } else {
    closeSecondMonitor();
  }
}

/** Returns false if only a new connection can give the desktop another size. */
export function arrangeMonitors() {
  const second = secondMonitor();
  const sizes = [sizeFor(required("stage"), view), ...second ? [sizeFor(second.area, second.canvas)] : []];
  return current?.arrange(sizes) ?? false;
}

/**
 * Returns the canvas for a part of the desktop, in that size.
 * @param {import("./pipeline/rectangles.js").Rectangle} place
 * @param {HTMLCanvasElement} first the canvas of the tab
 */
export function monitorAt({ x, width, height }, first) {
  const canvas = x === 0 ? first : secondMonitor()?.canvas;
  const context = canvas?.getContext("2d", { alpha: false }) ?? undefined;
  if (canvas && context && (canvas.width !== width || canvas.height !== height)) {
    // A new size clears a canvas, and the host takes a moment to draw again.
    const before = new OffscreenCanvas(canvas.width, canvas.height);
    before.getContext("2d")?.drawImage(canvas, 0, 0);
    Object.assign(canvas, { width, height });
    context.drawImage(before, 0, 0);
    fitScreen();
  }
  return context;
}
