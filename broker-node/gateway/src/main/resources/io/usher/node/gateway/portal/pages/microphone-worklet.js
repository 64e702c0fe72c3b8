// Runs on the browser's audio thread, and hands the microphone's samples to microphone.js in blocks.

/** @typedef {{ port: MessagePort }} Processor */
const { AudioWorkletProcessor, registerProcessor } =
  /** @type {{ AudioWorkletProcessor: new () => Processor, registerProcessor(name: string, type: object): void }} */
  (/** @type {unknown} */ (globalThis));

/** About 25 ms. */
const BLOCK = 1152;

registerProcessor("collector", class extends AudioWorkletProcessor {
  #block = new Float32Array(BLOCK);
  #length = 0;

  /** @param {Float32Array[][]} inputs */
  process([[samples]]) {
    for (const sample of samples ?? []) {
      this.#block[this.#length++] = sample;
      if (this.#length === BLOCK) {
        this.port.postMessage(this.#block);
        this.#length = 0;
      }
    }
    return true;
  }
});
