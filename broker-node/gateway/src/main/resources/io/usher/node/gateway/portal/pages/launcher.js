// The tiles inside a session's page. Opening one from here needs no new page and no second tab.
import { Refusal, call } from "./api.js";
import { showMessage } from "./branding.js";
import { required } from "./elements.js";
import { problem } from "./texts.js";
import { sections } from "./tiles.js";

/**
 * Makes the bar's button show the tiles.
 * @param {(link: string) => void} onChoice gets the address of the chosen tile
 * @param {() => void} onClose
 */
export function setUpLauncher(onChoice, onClose) {
  const dialog = /** @type {HTMLDialogElement} */ (required("launcher"));
  required("open").hidden = false;
  required("open").addEventListener("click", () => {
    dialog.showModal();
    return loadTiles();
  });
  required("launcher-close").addEventListener("click", () => dialog.close());
  dialog.addEventListener("close", onClose);
  dialog.addEventListener("click", (event) => {
    const link = /** @type {Element} */ (event.target).closest("a");
    // With a modifier key the user asks for another tab or window.
    if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault();
      dialog.close();
      onChoice(link.href);
    }
  });
}

async function loadTiles() {
  required("tiles").replaceChildren();
  required("launcher-problem").textContent = "";
  try {
    const { tiles } = await call("tiles");
    required("tiles").replaceChildren(...sections(tiles));
    required("tiles").querySelector("a")?.focus();
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    showMessage(required("launcher-problem"), problem(error.code));
  }
}
