// Long lists: the broker filters them, and the page holds one page of rows, however many there are.
import { chosen, link } from "./address.js";
import { actions, element } from "./dom.js";
import { options } from "./fields.js";
import { count, many } from "./words.js";

/** @typedef {Record<string, string>} Choice */

export const PAGE = 100;

/**
 * Says how many rows there are, and links to the other pages.
 * @param {string} thing what a row is about, in the singular
 * @param {{ shown: number, next: string, total?: number }} page next is the token of the next page, or empty
 * @param {Choice} choice
 */
export function pager(thing, { shown, next, total }, choice) {
  /** @type {(text: string, page: string) => Element} */
  const turn = (text, page) => element("a", { href: link({ ...choice, page }) }, text);
  const isAll = !choice.page && !next;
  const amount = isAll ? many(shown, thing)
    : total ? `${count(shown)} of ${many(total, thing)}` : `${many(shown, thing)} on this page`;
  return element("div", { class: "pager", "data-key": "pager" },
    element("span", { class: "remark", role: "status" }, amount),
    actions(choice.page && turn("First page", ""), next && turn("Next page", next)));
}

/**
 * A filter by text, which is kept in the address as "named".
 * @param {string} label
 * @param {Choice} choice
 */
export function textFilter(label, choice, maxlength = 256) {
  return element("label", null, label, element("input",
    { type: "search", value: choice.named, maxlength, autocapitalize: "none", oninput: set("named") }));
}

/**
 * A filter with a few values.
 * @param {string} label
 * @param {string} key its name in the address
 * @param {string[][]} values pairs of value and text
 * @param {Choice} choice
 */
export function selectFilter(label, key, values, choice, kind = "") {
  return element("label", { class: kind || null }, label,
    element("select", { oninput: set(key) }, options(values, choice[key])));
}

/**
 * Goes to the first page. Replaces the address, since each key would otherwise be a step of the back button.
 * @type {(key: string) => (event: { target: HTMLInputElement }) => void}
 */
function set(key) {
  return ({ target }) => {
    const choice = chosen();
    // The link to a pool names no view, and without the pool it would lead to the overview.
    location.replace(link({ ...choice, view: choice.view || "hosts", page: "", [key]: target.value }));
  };
}
