// Plays the desktop's sound, unless the user has turned it off.
import { required } from "./elements.js";

// In seconds: the reserve against a line that stutters, and the most that sound may be behind the picture.
const RESERVE = 0.06;
const MAX_DELAY = 0.5;

const choice = /** @type {HTMLInputElement} */ (required("sound"));
/** @type {AudioContext | undefined} */
let output;
let next = 0;

export function setUpSound() {
  choice.checked = localStorage.getItem("sound") !== "off";
  choice.addEventListener("change", () => localStorage.setItem("sound", choice.checked ? "on" : "off"));
  // Browsers keep a page silent until the user has touched it.
  for (const type of ["pointerup", "keydown"]) {
    addEventListener(type, () => output?.state === "suspended" && output.resume(), true);
  }
}

/** @param {boolean} isMissing whether the host has nothing that sends sound */
export function showMissingSound(isMissing) {
  required("no-sound").hidden = !isMissing;
}

/**
 * @param {Int16Array} samples left and right in turn
 * @param {number} sampleRate
 */
export function play(samples, sampleRate) {
  showMissingSound(false);
  if (!choice.checked) {
    return;
  }
  // At the host's rate, because blocks that are resampled one by one click where they meet.
  output ??= new AudioContext({ sampleRate });
  if (output.state !== "running" || next > output.currentTime + MAX_DELAY) {
    return;
  }
  const block = output.createBuffer(2, samples.length / 2, sampleRate);
  for (const side of [0, 1]) {
    block.getChannelData(side).forEach((unused, at, levels) => {
      levels[at] = samples[2 * at + side] / 0x8000;
    });
  }
  const source = new AudioBufferSourceNode(output, { buffer: block });
  source.connect(output.destination);
  next = next > output.currentTime ? next : output.currentTime + RESERVE;
  source.start(next);
  next += block.duration;
}
