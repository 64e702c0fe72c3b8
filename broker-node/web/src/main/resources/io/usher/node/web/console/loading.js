// Feedback between a click and the broker's answer. Meanwhile nothing of the previous selection can be clicked.
import { element, renew } from "./dom.js";
import { markCurrent, routeOf } from "./navigation.js";

const page = /** @type {HTMLElement} */ (document.getElementById("page"));

/** @type {HTMLElement | null} An element loses the focus when it becomes inert. */
let focused = null;

/** @param {import("./paging.js").Choice} choice */
export function beginLoading(choice) {
  const { view, place } = routeOf(choice);
  markCurrent(view);
  page.setAttribute("aria-busy", "true");
  if (page.firstElementChild?.getAttribute("data-key") === place) {
    // Only a filter or the order has changed, and the user may still be typing.
    focused = /** @type {HTMLElement | null} */ (document.activeElement);
    page.querySelectorAll("tbody, .actions, figure").forEach((part) => part.setAttribute("inert", ""));
  } else {
    renew(page, element("div", { class: "loading", "data-key": "loading" },
      element("p", { class: "remark" }, "Loading…"), element("div", { class: "card" })));
  }
}

export function isLoading() {
  return page.hasAttribute("aria-busy");
}

/** Call it after drawing, which removes the inert attributes. */
export function endLoading() {
  page.removeAttribute("aria-busy");
  page.querySelector(":scope > .loading")?.remove();
  if (document.activeElement === document.body) {
    (focused?.isConnected ? focused : null)?.focus({ preventScroll: true });
  }
  focused = null;
}
