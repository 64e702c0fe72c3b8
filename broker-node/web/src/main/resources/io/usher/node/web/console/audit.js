// What people changed, the newest first, and the way back.
import { ask } from "./api.js";
import { described, isAboutFields, thing, whyNoUndo } from "./audit-words.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, table } from "./dom.js";
import { withLockoutGuard } from "./lockout.js";
import { fieldName, identityKind, identityName, valueName } from "./names.js";
import { pager, selectFilter, textFilter } from "./paging.js";
import { clock, count } from "./words.js";

// An entry may have 64 changes, so a page is shorter than that of other lists.
const PAGE = 50;
const FEW_FIELDS = 4;

const COLUMNS = [
  { head: "Change", cell: (entry) =>
    [bdi(described(entry)), !entry.revertible && whyNoUndo(entry) && element("small", null, whyNoUndo(entry))] },
  { head: "Time", kind: "time", cell: ({ auditTime }) => clock(auditTime) },
  { head: "Changed by", kind: "who", cell: who },
  { head: "Details", cell: details }
];

export function read({ named, only, page }) {
  return ask("AuditService/ListAuditEntries", {
    newestFirst: true, omitAutomatic: only !== "all", textContains: named.trim(), pageSize: PAGE, pageToken: page
  });
}

export function show({ entries, nextPageToken, totalSize, revertedPositions, forgottenCount }, site, choice) {
  const buttons = offers("AuditService/RevertChange", (entry) => revertedPositions.includes(entry.position)
    ? element("span", { class: "remark" }, "undone")
    : entry.revertible && offer("Undo", undo(entry)));
  return [
    heading("Audit log"),
    element("div", { class: "card" },
      element("div", { class: "filters" },
        textFilter("Person or object contains", choice),
        selectFilter("Show", "only", [["", "Changes by people"], ["all", "Also the site's own"]], choice)),
      pager("change", { shown: entries.length, next: nextPageToken, total: totalSize }, choice),
      entries.length > 0 && table("Audit log", [...COLUMNS, buttons], entries, ({ position }) => position),
      forgottenCount > 0 && !nextPageToken && remark(`Older changes are no longer kept (${count(forgottenCount)}).`))
  ];
}

// A change, see dialog.js.
export function undo(entry) {
  const change = {
    title: `Undo the change made at ${clock(entry.auditTime)}`, verb: "Undo", method: "AuditService/RevertChange", isGrave: true,
    done: "Change undone.",
    about: `${described(entry)}. Restores the settings that it changed, removes created objects `
      + "and restores deleted ones.",
    request: () => ({ position: entry.position }),
    command: () => ["audit", "revert", entry.position, "--yes"]
  };
  return entry.command === "GrantRole" ? withLockoutGuard(change) : change;
}

// Neither the site itself nor a caller without TLS has an identity.
function who({ identity, command }) {
  return command === "RedeemJoinToken" ? "a join token"
    : [bdi(identityName(identity) || "–"), element("small", null, identityKind(identity))];
}

function details(entry) {
  if (!isAboutFields(entry)) {
    return "–";
  }
  const isOfOne = entry.changes.every(({ object }) => object === entry.changes[0].object);
  const others = entry.changes.length - FEW_FIELDS;
  return element("ul", { class: "findings" },
    entry.changes.slice(0, FEW_FIELDS).map(({ object, field, before, after }, index, all) => element("li", null,
      !isOfOne && object !== all[index - 1]?.object && element("div", null, bdi(thing(object))),
      element("span", { class: "remark" }, fieldName(field), ": "),
      before && [bdi(valueName(field, before)), " → "], bdi(valueName(field, after) || "none"))),
    others > 0 && element("li", { class: "remark" }, `and ${entry.hasMore ? "over " : ""}${count(others)} more`));
}
