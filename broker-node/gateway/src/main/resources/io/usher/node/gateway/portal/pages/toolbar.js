// The bar above the desktop.
import { setUpClipboard } from "./clipboard.js";
import { byId, element } from "./dom.js";
import { setUpFiles } from "./files.js";
import { LAYOUTS, chooseKeyboardLayout, keyboardLayout } from "./keyboard.js";
import { setUpKeys } from "./keys.js";
import { setUpSound } from "./speaker.js";
import { language } from "./texts.js";

// So long the window has to keep its size before the desktop takes it.
const SETTLED = 250;

// "onChange" is called when the desktop needs another size or keyboard layout.
export async function setUpToolbar(screen, onChange) {
  const names = new Intl.DisplayNames(language, { type: "language", languageDisplay: "standard" });
  const keyboard = byId("keyboard");
  keyboard.append(...Object.keys(LAYOUTS).map((value) => element("option", { value }, names.of(value))));
  keyboard.value = await keyboardLayout();
  let timer;
  const changeSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(onChange, SETTLED);
  };
  keyboard.addEventListener("change", () => chooseKeyboardLayout(keyboard.value));
  keyboard.addEventListener("input", changeSoon);
  const resolution = byId("full-resolution");
  resolution.checked = localStorage.getItem("resolution") === "full";
  resolution.closest("label").hidden = devicePixelRatio <= 1;
  resolution.addEventListener("change", () => {
    localStorage.setItem("resolution", resolution.checked ? "full" : "standard");
    changeSoon();
  });
  new ResizeObserver(changeSoon).observe(byId("stage"));
  setUpFullScreen(screen.focusScreen);
  setUpClipboard(screen);
  setUpKeys(screen.focusScreen);
  setUpFiles();
  setUpSound();
  // The desktop takes every key, the tabulator too.
  addEventListener("keydown", (event) => {
    if (event.ctrlKey && event.altKey && event.code === "Home") {
      event.stopPropagation();
      (document.fullscreenElement ? document.exitFullscreen() : Promise.resolve()).then(() => byId("back").focus());
    }
  }, true);
}

function setUpFullScreen(focusScreen) {
  byId("full-screen").hidden = !document.fullscreenEnabled;
  byId("full-screen").addEventListener("click", async () => {
    await byId("stage").requestFullscreen({ keyboardLock: "browser" });
    focusScreen();
    // Escape and Alt+Tab go to the desktop, too. Firefox takes the option above, and Chromium this call.
    await navigator.keyboard?.lock();
  });
}
