// The latest changes of the site, the newest first, and the way back.
import { ask, now } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, table } from "./dom.js";
import { clock, count, sentence } from "./words.js";

const LATEST = 50;
const FEW_FIELDS = 4;

// Brokers list the oldest first and keep 10,000, so the page looks further and further back until it has enough.
const HOURS_BACK = [1, 24, 24 * 7, 24 * 60, Infinity];

const COLUMNS = [
  { head: "Change", cell: (entry) => [what(entry), element("small", null, entry.position)] },
  { head: "Time", kind: "time", cell: ({ auditTime }) => clock(auditTime) },
  { head: "Changed by", kind: "who", cell: ({ identity }) => bdi(identity || "system") },
  { head: "Details", cell: details }
];

export async function read(choice, site, before) {
  if (before?.length > 0) {
    return [...await newestFirst({ afterRevision: Number.parseInt(before[0].position) }), ...before].slice(0, LATEST);
  }
  let entries = [];
  for (const hours of HOURS_BACK) {
    entries = await newestFirst({ startTime: new Date(Math.max(0, now() - hours * 3_600_000)).toISOString() });
    if (entries.length === LATEST) {
      break;
    }
  }
  return entries;
}

async function newestFirst(filter) {
  let entries = [];
  let pageToken = "";
  do {
    const listed = await ask("AuditService/ListAuditEntries", { ...filter, pageSize: 1000, pageToken });
    entries = [...entries, ...listed.entries].slice(-LATEST);
    pageToken = listed.nextPageToken;
  } while (pageToken);
  return entries.reverse();
}

export function show(entries) {
  const undone = new Set(entries.map(({ reverts }) => reverts));
  const buttons = offers("AuditService/RevertChange", (entry) => undone.has(entry.position)
    ? element("span", { class: "remark" }, "undone")
    : entry.revertible && offer("Undo", undo(entry)));
  return [
    heading("Audit log"),
    remark(`The latest ${LATEST} changes. Use `, element("code", null, "usher audit list"), " to see older ones."),
    element("div", { class: "card" }, table("Audit log", [...COLUMNS, buttons], entries, ({ position }) => position))
  ];
}

// A change, see dialog.js.
export function undo(entry) {
  return {
    title: `Undo change ${entry.position}`, verb: "Undo", method: "AuditService/RevertChange", isGrave: true,
    done: "Change undone.",
    about: `${what(entry)}: ${objects(entry).join(", ")}. Restores the previous settings, removes created objects `
      + "and restores deleted ones.",
    request: () => ({ position: entry.position }),
    command: () => ["audit", "revert", entry.position, "--yes"]
  };
}

// "Update pool" of UpdatePool.
function what({ command, reverts }) {
  return reverts ? `Undo of ${reverts}` : sentence(command.replace(/\B[A-Z]/g, " $&").toLowerCase()).slice(0, -1);
}

function objects({ changes }) {
  return [...new Set(changes.map(({ object }) => object))].slice(0, FEW_FIELDS);
}

// The fields of an object that came or went would fill the page.
function details(entry) {
  if (/^(Create|Delete|Remove|Register|Found|Record)/.test(entry.command)) {
    return bdi(objects(entry).join(", "));
  }
  const others = entry.changes.length - FEW_FIELDS;
  return element("ul", { class: "findings" },
    entry.changes.slice(0, FEW_FIELDS).map(({ object, field, before, after }, index, all) => element("li", null,
      object !== all[index - 1]?.object && element("div", null, bdi(object)),
      element("span", { class: "remark" }, field.replace(/^settings\./, ""), ": "),
      before && [bdi(before), " → "], bdi(after || "none"))),
    others > 0 && element("li", { class: "remark" }, `and ${count(others)} more`));
}
