// The "More actions" menu of a row or a heading. It follows the menu button pattern of WAI-ARIA.
import { element } from "./dom.js";
import { symbol } from "./symbols.js";

const LABEL = "More actions";

/** Closes the open menu, if there is one. */
let opened = new AbortController();

/**
 * Returns the first controls, and a menu with the others, of which the destructive ones come last.
 * @param {unknown} controls buttons and links, in lists or not; false stands for one that is not offered
 */
export function withMenu(controls, shown = 1) {
  const offered = /** @type {Element[]} */ ([controls].flat(Infinity).filter(Boolean));
  const rank = (/** @type {Element} */ item) => Number(item.classList.contains("destructive"));
  const items = offered.slice(shown).sort((one, other) => rank(one) - rank(other));
  for (const item of items) {
    item.setAttribute("role", "menuitem");
    item.setAttribute("tabindex", "-1");
  }
  return [offered.slice(0, shown), items.length > 0 && element("div", { class: "menu", "data-key": "menu", onkeydown },
    element("button",
      { type: "button", "aria-label": LABEL, "aria-haspopup": "menu", "aria-expanded": "false", onclick: toggle },
      symbol("more")),
    element("div", { role: "menu", "aria-label": LABEL, hidden: true }, items))];
}

/** @param {Event} event */
function partsOf({ target }) {
  const menu = /** @type {HTMLElement} */ (/** @type {Element} */ (target).closest(".menu"));
  const [button, list] = /** @type {HTMLElement[]} */ ([...menu.children]);
  return { menu, button, list, items: /** @type {HTMLElement[]} */ ([...list.children]) };
}

/** @param {Event} event */
function toggle(event) {
  const parts = partsOf(event);
  if (parts.list.hidden) {
    open(parts);
    parts.items[0].focus();
  } else {
    opened.abort();
  }
}

/** @param {ReturnType<typeof partsOf>} parts */
function open({ menu, button, list }) {
  opened.abort();
  opened = new AbortController();
  // A refresh must not move another row or another action under the pointer.
  const held = menu.closest("table") ?? menu;
  const expand = (/** @type {boolean} */ isOpen) => {
    held.toggleAttribute("data-held", isOpen);
    button.setAttribute("aria-expanded", `${isOpen}`);
    list.hidden = !isOpen;
  };
  expand(true);
  const { top, bottom, right } = button.getBoundingClientRect();
  list.classList.toggle("above", bottom + list.offsetHeight > innerHeight && top > list.offsetHeight);
  list.classList.toggle("rightward", right < list.offsetWidth);

  const options = { signal: opened.signal, capture: true };
  opened.signal.onabort = () => expand(false);
  for (const type of ["pointerdown", "focusin", "hashchange"]) {
    addEventListener(type, (event) => event.composedPath().includes(menu) || opened.abort(), options);
  }
  // Before the item acts, since a dialog returns the focus to where it was.
  list.addEventListener("click", () => leave(button), options);
}

/** @param {HTMLElement} button */
function leave(button) {
  button.focus();
  opened.abort();
}

/** @param {KeyboardEvent} event */
function onkeydown(event) {
  const parts = partsOf(event);
  const { button, list, items } = parts;
  const current = items.findIndex((item) => item === event.target);
  const next = { ArrowDown: (current + 1) % items.length, ArrowUp: Math.max(current, 0) - 1, Home: 0, End: -1 }[
    event.key];
  if (event.key === "Escape" || event.key === "Tab") {
    leave(button);
  } else if (next !== undefined && (!list.hidden || event.key.startsWith("Arrow"))) {
    event.preventDefault();
    if (list.hidden) {
      open(parts);
    }
    items.at(next)?.focus();
  }
}
