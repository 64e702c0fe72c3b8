/*
 * Sends the page's own key and pointer input over the current connection.
 *
 * Defect: the element knows no touch screens, passes on key events without regard to the platform, and has no call for
 * other input. So the page keeps key events from it, and uses its session directly.
 * Remove when it takes input events.
 */
import { SCANCODES } from "./scancodes.js";

/**
 * A position is in pixels of the desktop, a button as in MouseEvent.button, and the wheel in notches down or right.
 * @typedef {import("../key-translator.js").Input | { x: number, y: number } | { button: number, isDown: boolean }
 *   | { notches: number, isVertical: boolean }} Input
 */
/** @typedef {Pick<typeof import("./library.js").ironRdp.Backend, "DeviceEvent" | "InputTransaction">} Backend */

const WHEEL_NOTCH = 120;
const UNSCALED = 0;

/** @type {((input: Input) => void) | undefined} */
let send;
let onReset = () => {};

/** @param {Input[]} inputs are dropped while there is no connection */
export function sendInput(inputs) {
  inputs.forEach((input) => send?.(input));
}

/** @param {() => void} listener is called when the host has lost, or has never got, the keys that the user holds */
export function onInputReset(listener) {
  onReset = listener;
}

export function resetInput() {
  onReset();
}

/**
 * @param {import("./library.js").Session} session
 * @param {Backend} backend
 */
export function attachInput(session, backend) {
  const synchronize = session.synchronizeLockKeys.bind(session);
  const releaseAll = session.releaseAllInputs.bind(session);
  // The element does both when the pointer enters or leaves it.
  session.synchronizeLockKeys = () => {};
  session.releaseAllInputs = () => {
    onReset();
    releaseAll();
  };
  send = (input) => {
    if ("locks" in input) {
      synchronize(input.locks.scroll, input.locks.num, input.locks.caps, false);
    } else if (!("code" in input) || SCANCODES.has(input.code)) {
      const transaction = new backend.InputTransaction();
      transaction.addEvent(deviceEvent(input, backend));
      session.applyInputs(transaction);
    }
  };
}

/** @param {import("./library.js").Session} session has ended */
export function detachInput(session) {
  send = undefined;
  onReset();
  // Defect: the element goes on passing input to a session that has ended, which throws.
  // Remove when it forgets such a session.
  session.applyInputs = session.releaseAllInputs = () => {};
}

/** @type {(input: Exclude<Input, { locks: object }>, backend: Backend) => unknown} */
function deviceEvent(input, { DeviceEvent }) {
  if ("code" in input) {
    return DeviceEvent[input.isDown ? "keyPressed" : "keyReleased"](SCANCODES.get(input.code) ?? 0);
  }
  if ("button" in input) {
    return DeviceEvent[input.isDown ? "mouseButtonPressed" : "mouseButtonReleased"](input.button);
  }
  if ("notches" in input) {
    return DeviceEvent.wheelRotations(Number(input.isVertical), -input.notches * WHEEL_NOTCH, UNSCALED);
  }
  return DeviceEvent.mouseMove(input.x, input.y);
}
