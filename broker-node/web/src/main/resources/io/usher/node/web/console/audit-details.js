// The settings that an entry of the audit log has changed, in the brokers' words.
import { isAboutFields, thing } from "./audit-words.js";
import { formText } from "./declared.js";
import { bdi, element, remark } from "./dom.js";
import { count, many } from "./words.js";

/** @typedef {import("./audit-words.js").Entry} Entry */
/** @typedef {import("./audit-words.js").Detail} Detail */

const FEW = 4;

/**
 * The first ones, and the others behind a click.
 * @param {Entry} entry
 */
export function auditDetails(entry) {
  const { details, hasMore } = entry;
  const shown = isAboutFields(entry) ? FEW : 0;
  const others = details.length - shown;
  const summary = shown > 0 ? `and ${count(others)} more` : many(others, "detail");
  return details.length === 0 ? "–" : [
    shown > 0 && list(details.slice(0, shown), details),
    others > 0 && element("details", null, element("summary", null, summary), list(details.slice(shown), details),
      hasMore && remark("The log does not list the further hosts and sessions."))
  ];
}

/**
 * What an undo of the entry would change.
 * @param {Entry} entry
 */
export function undoDetails({ details: made }) {
  const details = made.map((detail) => ({ ...detail, before: detail.after, after: detail.before }));
  const isWhole = details.length > FEW && details.every(({ before, after }) => !before || !after);
  return isWhole
    ? element("details", null, element("summary", null, many(details.length, "setting")), list(details, details))
    : list(details, details);
}

/**
 * @param {Detail[]} details
 * @param {Detail[]} all those of the entry
 */
function list(details, all) {
  const isOfOne = all.every(({ object }) => object === all[0].object);
  return element("ul", { class: "findings changes" }, details.map(({ object, label, before, after, setting }, index) =>
    element("li", null,
      !isOfOne && object !== details[index - 1]?.object && element("div", null, bdi(thing(object))),
      element("span", { class: "remark" }, label, ": "),
      before && bdi(formText(setting, before)), before && after && " → ", after && bdi(formText(setting, after)))));
}
