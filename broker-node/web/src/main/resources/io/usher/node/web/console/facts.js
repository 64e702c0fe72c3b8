// Settings for reading, also for those who may not open their form.
import { bdi, element, renew } from "./dom.js";
import { painted } from "./patch.js";

/** @param {string[][]} pairs of a label and its value */
export function facts(pairs) {
  return element("dl", { class: "values" }, pairs.map(([label, value]) =>
    element("div", null, element("dt", null, label), element("dd", null, bdi(value)))));
}

/**
 * The same behind a click. They are made only then, since a table may have a thousand of these.
 * @param {string} title
 * @param {() => string[][]} pairs
 */
export function moreFacts(title, pairs) {
  return painted(element("details", null, element("summary", null, title)), (place) => {
    place.ontoggle = () =>
      renew(place, element("summary", null, title), place.hasAttribute("open") && facts(pairs()));
    if (place.hasAttribute("open")) {
      place.dispatchEvent(new Event("toggle"));
    }
  });
}
