// Turns an image file into the small PNG that the API takes, with the same limits as the command line (ImageKind).
import { Objection } from "./dialog.js";
import { base64 } from "./words.js";

export const IMAGE_TYPES = "image/png,image/jpeg";

const KINDS = {
  icon: { maxBytes: 16 * 1024, width: 128, height: 128 },
  logo: { maxBytes: 64 * 1024, width: 640, height: 160 }
};
const MAX_FILE_MIB = 32;
const MAX_SIDE = 16_384;
const MAX_MEGAPIXELS = 64;

/** @type {WeakMap<File, Promise<string>>} A form asks again at each key. */
const converted = new WeakMap();

/**
 * A PNG within the limit stays as it is. Throws an Objection with the cause if the file cannot be used.
 * @param {File} file
 * @param {keyof KINDS} kind
 */
export function pngDataUrl(file, kind) {
  const url = converted.get(file)
    ?? toPng(file, KINDS[kind]).then((png) => `data:image/png;base64,${base64(new Uint8Array(png))}`);
  converted.set(file, url);
  return url;
}

/**
 * @param {File} file
 * @param {typeof KINDS.icon} limits
 */
async function toPng(file, limits) {
  if (file.size > MAX_FILE_MIB * 1024 * 1024) {
    throw new Objection(`the file is larger than ${MAX_FILE_MIB} MiB; save a smaller copy`);
  }
  const bytes = await file.arrayBuffer();
  const text = new TextDecoder("latin1").decode(bytes);
  const isPng = text.startsWith("PNG", 1);
  if (!isPng && !text.startsWith("\xff\xd8")) {
    throw new Objection("the file is not a PNG or JPEG image; export it as PNG");
  }
  // Some browsers decode as much as there is.
  if (!text.includes(isPng ? "IEND" : "\xff\xd9")) {
    throw new Objection("the image is incomplete, as after an interrupted download; save it again");
  }
  return isPng && file.size <= limits.maxBytes ? bytes : shrink(await decode(file), limits);
}

/**
 * The browser applies the Exif orientation.
 * @param {File} file
 */
async function decode(file) {
  const image = await createImageBitmap(file).catch(() => {
    throw new Objection("the image is damaged or unsupported; save it again");
  });
  const { width, height } = image;
  if (Math.max(width, height) > MAX_SIDE || width * height > MAX_MEGAPIXELS * 1_000_000) {
    throw new Objection(`the image has ${width} by ${height} pixels, and the limits are ${MAX_SIDE} on a side and `
      + `${MAX_MEGAPIXELS} megapixels; save a smaller copy`);
  }
  return image;
}

/**
 * A photograph compresses badly, and so gets fewer pixels than a drawing.
 * @param {ImageBitmap} image
 * @param {typeof KINDS.icon} limits
 */
async function shrink(image, { maxBytes, width, height }) {
  for (let eighths = 8; ; eighths--) {
    const factor = Math.min(1, Math.min(width / image.width, height / image.height) * eighths / 8);
    const scaled = (/** @type {number} */ side) => Math.max(1, Math.round(side * factor));
    const canvas = new OffscreenCanvas(scaled(image.width), scaled(image.height));
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const png = await canvas.convertToBlob();
    if (png.size <= maxBytes) {
      return png.arrayBuffer();
    }
  }
}
