// The bar above the desktop.
import { byId, element } from "./dom.js";
import { LAYOUTS, chooseKeyboardLayout, keyboardLayout } from "./keyboard.js";
import { language, text } from "./texts.js";

// So long the window has to keep its size before the desktop takes it.
const SETTLED = 600;

// "onChange" is called when the desktop needs another size or keyboard layout.
export async function setUpToolbar({ client, focusScreen }, onChange) {
  const names = new Intl.DisplayNames(language, { type: "language", languageDisplay: "standard" });
  const keyboard = byId("keyboard");
  keyboard.append(...Object.keys(LAYOUTS).map((value) => element("option", { value }, names.of(value))));
  keyboard.value = await keyboardLayout();
  let timer;
  const changeSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(onChange, SETTLED);
  };
  keyboard.addEventListener("change", () => {
    chooseKeyboardLayout(keyboard.value);
    changeSoon();
  });
  new ResizeObserver(changeSoon).observe(byId("stage"));
  setUpFullScreen(focusScreen);
  setUpClipboard(client, focusScreen);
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
    await byId("stage").requestFullscreen();
    focusScreen();
    // Where the browser can, Escape and Alt+Tab go to the desktop, too.
    await navigator.keyboard?.lock();
  });
}

// Browsers that let a page read the clipboard keep both in step by themselves; in others it takes a click.
function setUpClipboard(client, focusScreen) {
  const onClick = (id, transfer) => byId(id).addEventListener("click", async () => {
    try {
      await transfer();
      byId("copy").hidden = true;
      byId("hint").textContent = text("leaveHint");
    } catch (error) {
      console.warn("clipboard:", error.backtrace?.() ?? error);
      byId("hint").textContent = text("noClipboard");
    }
    focusScreen();
  });
  onClick("paste", client.sendClipboardData);
  onClick("copy", client.saveRemoteClipboardData);
  client.onClipboardRemoteUpdateCallback(() => {
    byId("copy").hidden = false;
  });
}
