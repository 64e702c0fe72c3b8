// Shows the published desktops and applications, and their folders.
import { groupsOf } from "./access-form.js";
import { link } from "./address.js";
import { offer, offers } from "./dialog.js";
import { actions, bdi, card, element, heading, remark, state, table } from "./dom.js";
import { moreFacts } from "./facts.js";
import { deleteFolder, editFolder, newFolder } from "./folder-form.js";
import { summaryOf } from "./form.js";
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
/** @typedef {Map<string, Folder>} Folders by name */

/** @type {(folders: Folders) => { head: string, kind?: string, cell: (row: Resource) => unknown }[]} */
const columns = (folders) => [
  { head: "Name", cell: (row) => element("div", { class: "resource" }, resourceIcon(row), title(row)) },
  { head: "Kind", kind: "wide", cell: ({ kind }) => plain(kind, "KIND_") },
  { head: "State", cell: (row) => availability(row, outer(row.folder, folders), programProblem(row)) },
  {
    head: "Pools",
    cell: ({ pools }) =>
      pools.map(id).map((pool, index) => [index > 0 && ", ", element("a", { href: link({ pool }) }, pool)])
  },
  { head: "Folder", kind: "wide", cell: ({ folder }) => id(folder) || "–" },
  {
    head: "Access",
    cell: (row) => [
      audience(row, outer(row.folder, folders)), restrictions(row),
      moreFacts("Settings", () => summaryOf(edit(row, { pools: [], folders: [] }).fields))
    ]
  }
];

/** @type {(folders: Folders) => { head: string, cell: (row: Folder) => unknown }[]} */
const folderColumns = (folders) => [
  { head: "Folder", cell: title },
  { head: "State", cell: (row) => availability(row, outer(row.parent, folders)) },
  { head: "Parent", cell: ({ parent }) => id(parent) || "–" },
  { head: "Access", cell: (row) => audience(row, outer(row.parent, folders)) }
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
  const byName = new Map(folders.map((folder) => [folder.name, folder]));
  const keyOf = (/** @type {{ name: string }} */ { name }) => name;
  return [
    heading("Published", pools.length > 0 && offer("Publish", publish({ pools, folders }), "primary")),
    element("div", { class: "card" },
      resources.length > 0
        ? table("Published", [...columns(byName), buttons], resources, keyOf)
        : remark("Nothing is published yet.", pools.length === 0 && " Add a host first to create a pool."),
      hasMore && remark(`Showing the first ${count(resources.length)}.`)),
    card("Folders", actions(offer("New folder", newFolder(folders))), folders.length > 0
      ? table("Folders", [...folderColumns(byName), folderButtons], folders, keyOf)
      : remark("Folders group tiles in the portal, and give them common access rules."))
  ];
}

/** @param {Resource | Folder} row */
function title({ name, displayName }) {
  return element("div", null, bdi(displayName || id(name)), displayName && element("small", null, id(name)));
}

/**
 * A folder and those that contain it, the outermost first.
 * @param {string} name
 * @param {Folders} folders
 * @returns {Folder[]}
 */
function outer(name, folders) {
  const folder = folders.get(name);
  return folder ? [...outer(folder.parent, folders), folder] : [];
}

/**
 * The state that users meet: the strictest of its own and those of its folders.
 * @param {Resource | Folder} row
 * @param {Folder[]} folders
 * @param {unknown} [problem] stands in for "enabled"
 */
function availability(row, folders, problem) {
  const cause = ["STATE_DISABLED", "STATE_MAINTENANCE"]
    .map((wanted) => [row, ...folders].find((one) => one.state === wanted)).find(Boolean);
  if (!cause) {
    return problem ?? state("good", word("Resource.State", row.state));
  }
  return [
    state(cause.state === "STATE_MAINTENANCE" ? "warning" : "notice", word("Resource.State", cause.state)),
    cause !== row && element("small", null, `by folder ${id(cause.name)}`)
  ];
}

/**
 * A user must pass its own rules and those of each of its folders.
 * @param {Resource | Folder} row
 * @param {Folder[]} folders
 */
function audience(row, folders) {
  const limits = [row, ...folders].filter((one) => groupsOf(one)?.length !== 0);
  return limits.length === 0 ? "everyone" : limits.map((one, index) => element("div", null,
    index > 0 && "and ", bdi(groupsOf(one)?.join(", ") ?? "custom rules"),
    one !== row && element("span", { class: "remark" }, ` (folder ${id(one.name)})`)));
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
