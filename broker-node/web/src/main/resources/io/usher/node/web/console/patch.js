// Brings a part of the page to the state of new elements, touching only what differs.

/** Attributes whose value is a function. */
export const HANDLERS = /** @type {const} */ (["onclick", "oninput", "onsubmit", "onkeydown"]);

/** @type {WeakMap<Element, (place: HTMLElement) => unknown>} */
const painters = new WeakMap();

/**
 * Leaves the children of an element to a library.
 * @param {Element} made
 * @param {(place: HTMLElement) => unknown} paint called after each update, with the element that is on the page
 */
export function painted(made, paint) {
  made.setAttribute("data-painted", "");
  painters.set(made, paint);
  return made;
}

/**
 * Replaces the children of an element. Those with the attribute data-held stay as they are.
 * @param {Element} place
 * @param {Node[]} wanted
 */
export function patch(place, wanted) {
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  patchChildren(place, wanted);
  if (focused !== document.activeElement && focused?.isConnected) {
    focused.focus({ preventScroll: true });
  }
  place.querySelectorAll("[data-painted]").forEach((part) => painters.get(part)?.(/** @type {HTMLElement} */ (part)));
}

/** @type {(place: Element, wanted: Node[]) => void} */
function patchChildren(place, wanted) {
  const named = new Map([...place.children].filter(key).map((child) => [key(child), child]));
  let present = place.firstChild;
  for (const next of wanted) {
    const old = key(next) ? named.get(key(next)) : present;
    if (!old || old.nodeName !== next.nodeName || key(old) !== key(next)) {
      place.insertBefore(next, present);
      continue;
    }
    if (old === present) {
      present = present.nextSibling;
    } else {
      place.insertBefore(old, present);
    }
    if (old instanceof Element) {
      patchElement(/** @type {HTMLInputElement} */ (old), /** @type {HTMLInputElement} */ (next));
    } else if (old.nodeValue !== next.nodeValue) {
      old.nodeValue = next.nodeValue;
    }
  }
  while (present) {
    const surplus = present;
    present = present.nextSibling;
    surplus.remove();
  }
}

/**
 * Rows are the same when they are about the same object, wherever they stand.
 * @param {Node} node
 */
function key(node) {
  return /** @type {HTMLElement} */ (node).dataset?.key;
}

/** @type {(old: HTMLInputElement, next: HTMLInputElement) => void} */
function patchElement(old, next) {
  if (old.hasAttribute("data-held")) {
    return;
  }
  // Whether details are open is the reader's choice.
  for (const { name } of [...old.attributes].filter(({ name }) => name !== "open" && !next.hasAttribute(name))) {
    old.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  HANDLERS.forEach((name) => Reflect.set(old, name, next[name]));
  const paint = painters.get(next);
  if (paint) {
    painters.set(old, paint);
    return;
  }
  const { value } = next;
  patchChildren(old, [...next.childNodes]);
  if (old.matches("input, select") && old !== document.activeElement) {
    old.value = value;
  }
}
