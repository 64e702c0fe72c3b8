// A window of its own that shows the part of the desktop to the right of the tab. The tab's scripts run it.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { sendInput } from "./ironrdp/input.js";
import { showMicrophoneIn } from "./microphone.js";
import { dismiss, notify } from "./notice.js";
import { watchInput } from "./polling.js";
import { captureKeys } from "./remote-keyboard.js";
import { language, text } from "./texts.js";
import { releaseKeysInOrder, typeKey } from "./typing.js";

const TOPIC = "second monitor";
/** So long the window has to keep its size before the desktop takes it. */
const SETTLED = 250;
const WHEEL_NOTCH = 120;

/** @type {{ popUp: Window, area: Element, canvas: HTMLCanvasElement } | undefined} */
let opened;

export function secondMonitor() {
  return opened;
}

/**
 * Makes the toolbar's button open and close the window.
 * @param {HTMLCanvasElement} first the canvas of the tab
 * @param {() => void} onChange is called when the window has come, gone or changed its size
 */
export function offerSecondMonitor(first, onChange) {
  required("second-monitor").onclick = () => opened ? closeSecondMonitor() : openWindow(first, onChange);
}

export function closeSecondMonitor() {
  opened?.popUp.close();
}

/** @type {(first: HTMLCanvasElement, onChange: () => void) => void} */
function openWindow(first, onChange) {
  const popUp = open("", "", `popup,width=${innerWidth},height=${innerHeight}`);
  if (!popUp) {
    notify(TOPIC, text("popUpBlocked"), { isError: true });
    return;
  }
  dismiss(TOPIC);
  const end = new AbortController();
  const canvas = furnish(popUp.document, end.signal);
  opened = { popUp, area: popUp.document.documentElement, canvas };
  required("second-monitor").ariaPressed = "true";
  follow(first, ["style"], () => canvas.style.cursor = first.style.cursor, end.signal);
  takeInput(canvas, first, end.signal);
  watchInput(popUp);
  let timer = 0;
  popUp.addEventListener("resize", () => {
    clearTimeout(timer);
    timer = setTimeout(onChange, SETTLED);
  });
  popUp.addEventListener("pagehide", () => {
    opened = undefined;
    required("second-monitor").ariaPressed = "false";
    end.abort();
    // After a reload it would stay open, and empty.
    popUp.close();
    onChange();
  });
  onChange();
}

/** @type {(page: Document, closed: AbortSignal) => HTMLCanvasElement} */
function furnish(page, closed) {
  const name = required("name").textContent;
  const canvas = /** @type {HTMLCanvasElement} */ (
    element("canvas", { "tabindex": 0, "role": "application", "aria-label": text("secondMonitor") }));
  const waiting = element("p", {}, text("secondMonitorWaits"));
  // A blank window has no doctype, and would measure itself otherwise than the tab.
  page.write("<!doctype html>");
  page.close();
  page.documentElement.lang = language;
  page.title = text("secondMonitorTitle", { name });
  for (const { href } of document.styleSheets) {
    page.head.append(href ? element("link", { rel: "stylesheet", href }) : "");
  }
  page.body.className = "second-monitor";
  page.body.append(canvas, waiting);
  showMicrophoneIn(page.body, closed);
  // What hides the desktop in the tab does so here, too.
  follow(required("curtain"), ["hidden"], () => {
    waiting.hidden = required("curtain").hidden;
    canvas.hidden = !waiting.hidden;
    canvas.focus();
  }, closed);
  return canvas;
}

/** @type {(target: Element, attributeFilter: string[], update: () => void, ended: AbortSignal) => void} */
function follow(target, attributeFilter, update, ended) {
  const observer = new MutationObserver(update);
  observer.observe(target, { attributeFilter });
  ended.addEventListener("abort", () => observer.disconnect());
  update();
}

/** @type {(canvas: HTMLCanvasElement, first: HTMLCanvasElement, closed: AbortSignal) => void} */
function takeInput(canvas, first, closed) {
  captureKeys(canvas, typeKey, releaseKeysInOrder);
  followPointer(first, () => 0, closed);
  followPointer(canvas, () => first.width, closed);
  for (const type of /** @type {const} */ (["mousedown", "mouseup"])) {
    canvas.addEventListener(type, (event) => {
      event.preventDefault();
      canvas.focus();
      sendInput([{ button: event.button, isDown: type === "mousedown" }]);
    });
  }
  canvas.addEventListener("contextmenu", (event) => event.preventDefault());
  canvas.addEventListener("wheel", (event) => {
    event.preventDefault();
    const [isInPixels, delta] = [event.deltaMode === event.DOM_DELTA_PIXEL, event.deltaY || event.deltaX];
    sendInput([{ notches: isInPixels ? delta / WHEEL_NOTCH : Math.sign(delta), isVertical: event.deltaY !== 0 }]);
  }, { passive: false });
}

/**
 * While a button is down, the pointer goes on beyond the canvas, so that a window can be dragged to the other monitor.
 * @param {HTMLCanvasElement} canvas
 * @param {() => number} left its place on the desktop
 * @param {AbortSignal} signal
 */
function followPointer(canvas, left, signal) {
  canvas.addEventListener("pointerdown", ({ pointerId }) => canvas.setPointerCapture(pointerId), { signal });
  canvas.addEventListener("mousemove", (event) => {
    // The RDP client would send a position left of the desktop as one far to its right.
    event.stopPropagation();
    const shown = canvas.getBoundingClientRect();
    const scale = canvas.width / shown.width;
    const [x, y] = [left() + scale * (event.clientX - shown.left), scale * (event.clientY - shown.top)];
    sendInput([{ x: Math.max(0, Math.round(x)), y: Math.max(0, Math.round(y)) }]);
  }, { signal });
}
