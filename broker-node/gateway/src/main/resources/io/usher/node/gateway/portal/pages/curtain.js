// What the desktop's page says while there is no desktop to see.
import { showMessage } from "./branding.js";
import { byId } from "./dom.js";

function say(headline, detail) {
  byId("curtain").hidden = false;
  byId("screen").inert = true;
  showMessage(byId("headline"), headline);
  showMessage(byId("detail"), detail);
}

export function showProgress(headline, detail = "") {
  say(headline, detail);
  byId("spinner").hidden = false;
  byId("action").hidden = true;
}

// Resolves when the user has chosen the action.
export function offer(headline, detail, action) {
  say(headline, detail);
  byId("spinner").hidden = true;
  const button = byId("action");
  button.textContent = action;
  button.hidden = false;
  // Not the button: a user who is still typing would press it.
  byId("headline").focus();
  return new Promise((resolve) => {
    button.onclick = resolve;
  });
}

// Hides the screen, on which xrdp may paint its own windows.
export function makeOpaque() {
  byId("curtain").className = "";
}

export function lift() {
  byId("curtain").hidden = true;
  // Until the next connection there is a picture behind it.
  byId("curtain").className = "sheer";
  byId("screen").inert = false;
  byId("headline").textContent = byId("detail").textContent = "";
}
