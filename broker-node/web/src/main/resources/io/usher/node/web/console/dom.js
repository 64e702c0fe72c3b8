// Builds the page. Everything is inserted as text, since clients may send any user name.
import { HANDLERS, patch } from "./patch.js";

const DRAWN = new Set(["svg", "rect", "path"]);

// An element with attributes, which are left out when null, undefined or false, and children as below.
export function element(tag, attributes, ...children) {
  const made = DRAWN.has(tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (HANDLERS.includes(name)) {
      made[name] = value;
    } else if ((value ?? false) !== false) {
      made.setAttribute(name, value === true ? "" : value);
    }
  }
  made.append(...nodes(children));
  return made;
}

// Elements and texts, in lists or not. What is null, undefined, false or "" is left out: found && element(…).
function nodes(children) {
  return children.flat(Infinity)
    .filter((child) => (child ?? false) !== false && child !== "")
    .map((child) => child instanceof Node ? child : document.createTextNode(child));
}

// Replaces the contents of an element, but only where they differ: nothing flickers, and focus and selection stay.
export function renew(place, ...contents) {
  patch(place, nodes(contents));
}

// A name from outside. It may be written from right to left, or contain direction marks, which have no effect outside
// of it.
export function bdi(text) {
  return element("bdi", null, text);
}

// A state: never by colour alone, so with a sign that has a shape of its own. Levels: good, notice, warning, bad.
export function state(level, text) {
  return element("span", { class: `state ${level}` }, text);
}

// A number that is best when it is 0, which is shown less prominently.
export function burden(number) {
  return number === 0 ? element("span", { class: "remark" }, "0") : number.toLocaleString("en");
}

// A bar for a share from 0 to 1, beside a number that says the same.
export function bar(share, level = "") {
  return element("svg", { class: `bar ${level}`, "aria-hidden": "true" },
    element("rect", { class: "whole", width: "100%", height: "100%" }),
    element("rect", { class: "part", width: `${Math.min(100, share * 100).toFixed(1)}%`, height: "100%" }));
}

export function remark(...text) {
  return element("p", { class: "remark" }, text);
}

// The heading of a page, with the buttons that concern all of it.
export function heading(title, ...buttons) {
  return element("div", { class: "heading" }, element("h1", { tabindex: "-1" }, title), actions(buttons));
}

// A part of a page. Its title is its name, too.
export function card(title, ...contents) {
  return element("section", { class: "card", "aria-label": title, "data-key": title },
    element("h2", null, title), contents);
}

// Buttons side by side; nothing where the caller may use none of them.
export function actions(...buttons) {
  const offered = nodes(buttons);
  return offered.length > 0 && element("div", { class: "actions" }, offered);
}

/*
 * A table. A column is {head, cell, kind, sort}: cell makes the content from a row; kind has classes of figures.css,
 * such as "wide" for what a narrower place can do without; sort is {href, direction}. The first column names the
 * row. In a narrow place the cells of a row stand below each other, each with its head.
 */
export function table(name, wanted, rows, keyOf) {
  const columns = wanted.filter(Boolean);
  const head = columns.map(({ head, kind, sort }) =>
    element("th", { scope: "col", class: kind, "aria-sort": sort?.direction },
      sort ? element("a", { href: sort.href }, head) : element("span", null, head)));
  const body = rows.map((row) => element("tr", { "data-key": keyOf(row) }, columns.map(({ head, cell, kind }, index) =>
    element(index ? "td" : "th", { scope: index ? null : "row", class: kind, "data-head": head }, cell(row)))));
  return element("table", { "aria-label": name, "data-key": name },
    element("thead", null, element("tr", null, head)), element("tbody", null, body));
}
