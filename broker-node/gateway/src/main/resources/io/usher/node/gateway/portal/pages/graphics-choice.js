// Chooses how a connection gets its picture: H.264, the pipeline without it, or the RDP client's own way.
import { decoder } from "./ironrdp/element.js";
import { isLineSlow, noteLineSpeed } from "./line-speed.js";
import { record } from "./microphone.js";
import { monitorAt } from "./monitors.js";
import { decodesVideo } from "./pipeline/video-support.js";
import { VideoError } from "./pipeline/video.js";

/** About a third of a second of the microphone. Later samples are dropped, since a call needs them now or never. */
const MAX_UNSENT_BYTES = 64_000;

// What has failed is not tried again until the page is reloaded.
let mayUseVideo = decodesVideo;
let mayUsePipeline = true;

/**
 * Returns what the pipeline of a connection works with; nothing if it has to do without one.
 * @param {{ canvas: HTMLCanvasElement, text: { isGnome: boolean }, hasPipeline?: boolean, hasVideo?: boolean,
 *   microphone?: boolean }} host
 * @param {WebSocket} socket
 * @param {() => void} reconnect
 * @returns {Omit<import("./pipeline/pipeline.js").Devices, "refresh"> & { isLineSlow: boolean } | undefined}
 */
export function choosePipeline({ canvas, text, hasPipeline, hasVideo, microphone }, socket, reconnect) {
  if (!hasPipeline || !decoder || !mayUsePipeline) {
    return undefined;
  }
  /** @type {import("./pipeline/audio-input.js").Recorder} */
  const recordUnlessLagging = (sampleRate, onSamples, ended) =>
    record(sampleRate, (samples) => socket.bufferedAmount < MAX_UNSENT_BYTES && onSamples(samples), ended);
  return {
    monitors: (place) => monitorAt(place, canvas),
    decoder,
    withVideo: mayUseVideo,
    // Progressive RemoteFX would save nothing on text, and blot its colours for good.
    isLineSlow: isLineSlow() && mayUseVideo && Boolean(hasVideo),
    onLineMeasured: noteLineSpeed,
    record: microphone ? recordUnlessLagging : undefined,
    // GNOME Shell 48 crashes when one of two monitors goes, so its host would end the connection.
    replace() {
      if (text.isGnome) {
        reconnect();
      }
      return text.isGnome;
    },
    onFailure(error) {
      mayUsePipeline = mayUseVideo && error instanceof VideoError;
      mayUseVideo = false;
      console.warn(`connecting again without ${mayUsePipeline ? "H.264" : "the graphics pipeline"}:`, error);
      reconnect();
    }
  };
}
