// What a page asks for again and again must cost little, since a site has thousands of open pages.
import { call, pause } from "./api.js";

// A page without input for this long is not in use, and asks only once in this time. After a minute, the gateway would
// have closed its connection.
const UNUSED = 45_000;

/** @type {Map<string, { version?: string }>} */
const answers = new Map();
/** @type {(() => void)[]} */
const inputListeners = [];
let lastInput = performance.now();

// Before the RDP client loads, which keeps some events to itself.
watchInput(globalThis);
onInput(() => {
  lastInput = performance.now();
});

/** @param {() => void} listener */
export function onInput(listener) {
  inputListeners.push(listener);
}

/** @param {Pick<EventTarget, "addEventListener">} source input there counts as use of this page */
export function watchInput(source) {
  for (const type of ["keydown", "input", "pointerdown", "pointermove", "wheel"]) {
    source.addEventListener(type, () => inputListeners.forEach((listener) => listener()),
      { capture: true, passive: true });
  }
}

/**
 * Like `call`, but the gateway does not send the same answer again.
 * @param {string} name
 * @returns {Promise<any>}
 */
export async function callAgain(name) {
  const known = answers.get(name);
  const answer = await call(name, { known: known?.version });
  if (answer.version && answer.version === known?.version) {
    return known;
  }
  answers.set(name, answer);
  return answer;
}

/**
 * Like `setInterval`, but slower while nobody uses the page.
 * @param {() => void} action
 * @param {number} milliseconds
 */
export async function repeat(action, milliseconds) {
  await pauseLongerIfUnused(milliseconds);
  repeat(action, milliseconds);
  action();
}

/**
 * Pauses, and does so again for a while if nobody uses the page.
 * @param {number} milliseconds
 */
export async function pauseLongerIfUnused(milliseconds) {
  const end = performance.now() + UNUSED;
  do {
    await pause(milliseconds);
  } while (performance.now() - lastInput > UNUSED && performance.now() < end);
}
