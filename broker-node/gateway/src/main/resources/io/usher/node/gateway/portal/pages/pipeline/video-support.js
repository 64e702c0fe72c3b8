// Tries the browser's H.264. Its own claim is not enough: Firefox on Linux makes light grey white.
import { CONFIG, Video } from "./video.js";

/** A picture of 64 by 64 pixels from x264, and its only colour. */
const SAMPLE = "AAAAAWdCwAraEJoQAAADABAAAAMDKPEiagAAAAFozgEPIAAAAWWIhDoRigACzVHAAESGOAAIbUnJyddddddddddddeA=";
const COLOUR = [235, 195, 148];
const TOLERANCE = 4;
/** The page waits so long at its start if the decoder holds pictures back. */
const TIMEOUT = 2_000;

export const decodesVideo = "VideoDecoder" in globalThis
  && Boolean((await VideoDecoder.isConfigSupported(CONFIG)).supported) && await showsSample();

async function showsSample() {
  const video = new Video(TIMEOUT);
  try {
    const picture = await video.decode(Uint8Array.from(atob(SAMPLE), (byte) => byte.charCodeAt(0)));
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(1, 1).getContext("2d"));
    context.drawImage(picture, 0, 0);
    picture.close();
    const shown = context.getImageData(0, 0, 1, 1).data;
    return COLOUR.every((value, channel) => Math.abs(value - shown[channel]) <= TOLERANCE);
  } catch (error) {
    console.warn("doing without H.264:", error);
    return false;
  } finally {
    video.close();
  }
}
