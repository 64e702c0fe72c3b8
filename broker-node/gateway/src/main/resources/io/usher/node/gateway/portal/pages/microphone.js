// Records the user's microphone while a program on the desktop asks for it, and shows that it does.
import { element } from "./dom.js";
import { required } from "./elements.js";
import { dismiss, notify } from "./notice.js";
import { text } from "./texts.js";

const TOPIC = "microphone";

/** @type {MediaStream | undefined} */
let recording;
/** It outlasts a recording, or a program could undo it by starting another. */
let isMuted = false;
/** @type {Set<HTMLElement>} */
const signs = new Set();

showMicrophoneIn(required("stage"));

/**
 * Adds the sign that the microphone is on, which is also the button that mutes it.
 * @param {Element} parent
 * @param {AbortSignal} [removed]
 */
export function showMicrophoneIn(parent, removed) {
  const sign = /** @type {HTMLElement} */ (element("button", { "class": "microphone", "aria-live": "polite" }));
  // The keys stay with the desktop: a space that is meant for it must not unmute.
  sign.addEventListener("mousedown", (event) => event.preventDefault());
  sign.addEventListener("click", () => {
    isMuted = !isMuted;
    showState();
  });
  parent.append(sign);
  signs.add(sign);
  removed?.addEventListener("abort", () => signs.delete(sign));
  showState();
}

export function isRecording() {
  return recording !== undefined;
}

function showState() {
  for (const sign of signs) {
    sign.hidden = !recording;
    sign.classList.toggle("muted", isMuted);
    sign.textContent = recording ? text(isMuted ? "microphoneMuted" : "microphoneOn") : "";
  }
}

/** @type {import("./pipeline/audio-input.js").Recorder} */
export function record(sampleRate, onSamples, ended) {
  dismiss(TOPIC);
  capture(sampleRate, onSamples, ended).catch((error) => {
    if (!ended.aborted) {
      console.warn("microphone:", error);
      notify(TOPIC, text("noMicrophone"), { isError: true });
    }
  });
}

/** @type {(...terms: Parameters<typeof record>) => Promise<void>} */
async function capture(sampleRate, onSamples, ended) {
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
  const audio = new AudioContext({ sampleRate });
  try {
    // The user may have taken a while to answer the browser's question.
    ended.throwIfAborted();
    const over = new Promise((resolve, reject) => {
      ended.addEventListener("abort", resolve);
      stream.getTracks()[0].addEventListener("ended", () => reject(new Error("the device or its permission is gone")));
    });
    recording = stream;
    showState();
    await Promise.all([over, connect(stream, audio, (samples) => isMuted || onSamples(samples))]);
  } finally {
    stream.getTracks().forEach((track) => track.stop());
    recording = recording === stream ? undefined : recording;
    showState();
    await audio.close();
  }
}

/** @type {(stream: MediaStream, audio: AudioContext, onSamples: (samples: Float32Array) => void) => Promise<void>} */
async function connect(stream, audio, onSamples) {
  await audio.audioWorklet.addModule(new URL("microphone-worklet.js", import.meta.url));
  const collector = new AudioWorkletNode(audio, "collector",
    { numberOfOutputs: 0, channelCount: 1, channelCountMode: "explicit" });
  collector.port.onmessage = ({ data }) => onSamples(data);
  audio.createMediaStreamSource(stream).connect(collector);
}
