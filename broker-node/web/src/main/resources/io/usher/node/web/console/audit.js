// What people changed, the newest first, and the way back.
import { ask } from "./api.js";
import { auditDetails, undoDetails } from "./audit-details.js";
import { described, whyNoUndo } from "./audit-words.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, table } from "./dom.js";
import { withLockoutGuard } from "./lockout.js";
import { identityKind, identityName } from "./names.js";
import { pager, selectFilter, textFilter } from "./paging.js";
import { clock, count } from "./words.js";

// An entry may have 64 changes, so a page is shorter than that of other lists.
const PAGE = 50;

const COLUMNS = [
  { head: "Change", cell: (entry) =>
    [bdi(described(entry)), !entry.revertible && whyNoUndo(entry) && element("small", null, whyNoUndo(entry))] },
  { head: "Time", kind: "time", cell: ({ auditTime }) => clock(auditTime) },
  { head: "Changed by", kind: "who", cell: who },
  { head: "Details", cell: auditDetails }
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
    attach: (form) => form.querySelector("fieldset").before(undoDetails(entry)),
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
