// Takes the remote screen's picture out of the page, which a curtain would only cover.
import { makeOpaque } from "./curtain.js";

export function eraseScreen() {
  makeOpaque();
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot?.querySelector("canvas");
  canvas?.getContext("2d")?.clearRect(0, 0, canvas.width, canvas.height);
}
