// Types as an input method does, into whatever has the focus.

// A key that the input method has taken.
const PROCESSED = { type: "rawKeyDown", key: "Process", windowsVirtualKeyCode: 229 };

// Composes text, and confirms it with Enter. None of these keys may reach the host.
export async function compose(page, text, beforeConfirming = () => {}) {
  if (page.context().browser().browserType().name() !== "chromium") {
    await page.evaluate(imitateComposition, text);
    return;
  }
  await composeInChromium(page, [{ code: "KeyN" }, "にほん", beforeConfirming, { code: "Enter" }], text);
}

// The acute accent of a German keyboard and then E, as Chromium reports them on Linux.
export function composeAccent(page) {
  return composeInChromium(page, [{ code: "Equal" }, "´", () => {}, { code: "KeyE" }], "é");
}

async function composeInChromium(page, [firstKey, draft, beforeConfirming, lastKey], text) {
  const devTools = await page.context().newCDPSession(page);
  const press = async (key, method, parameters) => {
    await devTools.send("Input.dispatchKeyEvent", { ...PROCESSED, ...key });
    await devTools.send(method, parameters);
    await devTools.send("Input.dispatchKeyEvent", { type: "keyUp", ...key });
  };
  await press(firstKey, "Input.imeSetComposition",
    { text: draft, selectionStart: draft.length, selectionEnd: draft.length });
  await beforeConfirming();
  await press(lastKey, "Input.insertText", { text });
  await devTools.detach();
}

// Runs in the page. WebDriver has no input method, so these are the events that Firefox fires for one.
function imitateComposition(text) {
  const field = document.activeElement.shadowRoot.activeElement;
  const fire = (Kind, type, init) => field.dispatchEvent(new Kind(type, { bubbles: true, composed: true, ...init }));
  fire(KeyboardEvent, "keydown", { key: "Process", code: "KeyN", keyCode: 229 });
  fire(CompositionEvent, "compositionstart");
  field.setRangeText(text);
  fire(InputEvent, "input", { isComposing: true });
  fire(KeyboardEvent, "keydown", { key: "Process", code: "Enter", keyCode: 229, isComposing: true });
  fire(CompositionEvent, "compositionend", { data: text });
  fire(InputEvent, "input");
}
