// Shows the published desktops and applications, and their folders.
import { groupsOf } from "./access-form.js";
import { link } from "./address.js";
import { offer, offers } from "./dialog.js";
import { actions, bdi, card, element, heading, remark, state, table } from "./dom.js";
import { deleteFolder, editFolder, newFolder } from "./folder-form.js";
import { programProblem } from "./missing-programs.js";
import { edit, publish, withdraw } from "./resource-form.js";
import { resourceIcon } from "./resource-icons.js";
import { count, id, many, plain, word } from "./words.js";

/**
 * @typedef {import("./resource-form.js").Resource & import("./missing-programs.js").Resource
 *   & { concurrentUserLimit: number, inheritedBlocks: InheritedBlock[] }} Resource
 */
/** @typedef {{ transfer: string, pool: string, source: string }} InheritedBlock */
/** @typedef {import("./folder-form.js").Folder & { state: string }} Folder */
/** @typedef {{ resources: Resource[], folders: Folder[], hasMore: boolean }} Listing */

/** @type {Record<string, string>} */
const LEVELS = { STATE_ENABLED: "good", STATE_MAINTENANCE: "warning" };

/** @type {{ head: string, kind?: string, cell: (row: Resource) => unknown }[]} */
const COLUMNS = [
  { head: "Name", cell: (row) => element("div", { class: "resource" }, resourceIcon(row), title(row)) },
  { head: "Kind", kind: "wide", cell: ({ kind }) => plain(kind, "KIND_") },
  { head: "State", cell: (row) => programProblem(row) ?? availability(row) },
  {
    head: "Pools",
    cell: ({ pools }) =>
      pools.map(id).map((pool, index) => [index > 0 && ", ", element("a", { href: link({ pool }) }, pool)])
  },
  { head: "Folder", kind: "wide", cell: ({ folder }) => id(folder) || "–" },
  { head: "Access", cell: (row) => [audience(row, row.folder), restrictions(row)] }
];

/** @type {{ head: string, cell: (row: Folder) => unknown }[]} */
const FOLDER_COLUMNS = [
  { head: "Folder", cell: title },
  { head: "State", cell: availability },
  { head: "Parent", cell: ({ parent }) => id(parent) || "–" },
  { head: "Access", cell: (row) => audience(row, row.parent) }
];

/**
 * @param {Listing} listing
 * @param {{ pools: { name: string }[] }} site
 */
export function show({ resources, hasMore, folders }, { pools }) {
  const buttons = offers("ResourceService/UpdateResource",
    (/** @type {Resource} */ resource) =>
      [offer("Edit", edit(resource, { pools, folders })), offer("Remove", withdraw(resource))]);
  const folderButtons = offers("FolderService/UpdateFolder",
    (/** @type {Folder} */ folder) =>
      [offer("Edit", editFolder(folder, folders)), offer("Delete", deleteFolder(folder))]);
  const keyOf = (/** @type {{ name: string }} */ { name }) => name;
  return [
    heading("Published", pools.length > 0 && offer("Publish", publish({ pools, folders }), "primary")),
    element("div", { class: "card" },
      resources.length > 0
        ? table("Published", [...COLUMNS, buttons], resources, keyOf)
        : remark("Nothing is published yet.", pools.length === 0 && " Add a host first to create a pool."),
      hasMore && remark(`Showing the first ${count(resources.length)}.`)),
    card("Folders", actions(offer("New folder", newFolder(folders))), folders.length > 0
      ? table("Folders", [...FOLDER_COLUMNS, folderButtons], folders, keyOf)
      : remark("Folders group tiles in the portal, and give them common access rules."))
  ];
}

/** @param {Resource | Folder} row */
function title({ name, displayName }) {
  return element("div", null, bdi(displayName || id(name)), displayName && element("small", null, id(name)));
}

/** @param {Resource | Folder} row */
function availability(row) {
  return state(LEVELS[row.state] ?? "notice", word("Resource.State", row.state));
}

/**
 * @param {Resource | Folder} row
 * @param {string} folder the one that contains it
 */
function audience(row, folder) {
  const groups = groupsOf(row);
  if (groups?.length === 0) {
    return folder ? "inherited from folder" : "everyone";
  }
  return groups ? bdi(groups.join(", ")) : "custom rules";
}

/** @param {Resource} resource */
function restrictions({ concurrentUserLimit, blockedTransfers, inheritedBlocks }) {
  const causeOf = (/** @type {InheritedBlock} */ { pool, source }) => `by ${id(source)} in pool ${id(pool)}`;
  return [
    concurrentUserLimit > 0 && element("small", null, many(concurrentUserLimit, "licence")),
    blockedTransfers.length > 0 && element("small", null, restricted(blockedTransfers)),
    [...new Set(inheritedBlocks.map(causeOf))].map((cause) => {
      const transfers = inheritedBlocks.filter((block) => causeOf(block) === cause).map(({ transfer }) => transfer);
      return element("small", null, `${restricted(transfers)} ${cause}`);
    })
  ];
}

/** @param {string[]} transfers */
function restricted(transfers) {
  return `${[...new Set(transfers.map((one) => plain(one, "TRANSFER_").split("-")[0]))].join(" and ")} restricted`;
}
