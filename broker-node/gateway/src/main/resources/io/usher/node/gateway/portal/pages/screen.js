// The RDP client: one connection after the other, drawn into one element.
import { byId } from "./dom.js";
import { view } from "./ironrdp/element.js";
import { setUpTouch } from "./touch.js";

export { showDesktop } from "./ironrdp/connection.js";
export { keepNaturalSize } from "./ironrdp/natural-size.js";
export { client, focusNewScreen, focusScreen, followsClipboard, hasFocus } from "./ironrdp/element.js";

// Desktops are unusable below this, and are scaled down instead. RDP takes no more than the largest side.
const SMALLEST = { width: 640, height: 480 };
const LARGEST_SIDE = 8_192;

setUpTouch(view);

/*
 * The size of a desktop that fills the window. Hosts draw in steps of four pixels. xrdp 0.9 cannot be told a scale, so
 * the screen's own pixels make everything smaller, and are used only if the user asks.
 */
export function wantedSize() {
  const { clientWidth: width, clientHeight: height } = byId("stage");
  const density = byId("full-resolution").checked ? devicePixelRatio : 1;
  const zoom = Math.max(density, SMALLEST.width / width, SMALLEST.height / height);
  // Smoothing blurs a picture whose pixels fit those of the screen.
  view.style.imageRendering = Number.isInteger(devicePixelRatio / zoom) ? "pixelated" : "";
  return {
    width: Math.min(LARGEST_SIDE, Math.floor(width * zoom / 4) * 4),
    height: Math.min(LARGEST_SIDE, Math.floor(height * zoom))
  };
}
