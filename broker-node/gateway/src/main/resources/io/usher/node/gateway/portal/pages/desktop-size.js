// The size of a monitor that fills a part of a window.
import { required } from "./elements.js";

// Desktops are unusable below this, and are scaled down instead. RDP takes no more than the largest side.
const SMALLEST = { width: 640, height: 480 };
const LARGEST_SIDE = 8_192;

/**
 * Hosts draw columns in fours, and with H.264 rows in pairs. xrdp 0.9 cannot be told a scale, so the screen's own
 * pixels make everything smaller, and are used only if the user asks.
 * @param {Element} area
 * @param {HTMLElement} picture gets the smoothing that suits the size
 */
export function sizeFor({ clientWidth: width, clientHeight: height, ownerDocument }, picture) {
  const ratio = ownerDocument.defaultView?.devicePixelRatio ?? 1;
  const density = /** @type {HTMLInputElement} */ (required("full-resolution")).checked ? ratio : 1;
  const zoom = Math.max(density, SMALLEST.width / width, SMALLEST.height / height);
  // Smoothing blurs a picture whose pixels fit those of the screen.
  picture.style.imageRendering = Number.isInteger(ratio / zoom) ? "pixelated" : "";
  return {
    width: Math.min(LARGEST_SIDE, Math.floor(width * zoom / 4) * 4),
    height: Math.min(LARGEST_SIDE, Math.floor(height * zoom / 2) * 2)
  };
}
