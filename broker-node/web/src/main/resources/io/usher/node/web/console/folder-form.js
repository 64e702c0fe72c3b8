// Changes of the folders in which resources are published. See dialog.js and form.js.
import { AVAILABILITY, EVERYONE, access, accessWarnings, attachAccess, idleRules } from "./access-form.js";
import { declared } from "./declared.js";
import { idField } from "./fields.js";
import { jsonOf, optionsOf, partOf, update } from "./form.js";
import { reference } from "./kinds.js";
import { id } from "./words.js";

/** @typedef {import("./controls.js").Values} Values */
/** @typedef {import("./access-form.js").Filter & { name: string, displayName: string, parent: string }} Folder */

const NEW = { ...EVERYONE, name: "", displayName: "", parent: "" };
const COMMON = {
  about: "A folder groups tiles in the portal. Its state and access rules apply to everything in it.",
  attach: attachAccess,
  verdict: (/** @type {{ folder: Folder }} */ answer) => idleRules(answer.folder),
  warnings: (/** @type {Values} */ values, /** @type {{ folder: Folder }} */ answer) => accessWarnings(answer.folder)
};

/** @param {Folder[]} folders */
export function newFolder(folders) {
  const { fields, edits } = partOf(NEW, settings(NEW, folders));
  return {
    title: "New folder", verb: "Create", method: "FolderService/CreateFolder", done: "Folder created.", ...COMMON,
    fields: [idField("finance"), ...fields],
    request: async (/** @type {Values} */ values) => ({ folderId: values.id, folder: await jsonOf(edits(values)) }),
    command: (/** @type {Values} */ values) => ["folder", "create", values.id, ...optionsOf(edits(values))]
  };
}

/**
 * @param {Folder} folder
 * @param {Folder[]} folders
 */
export function editFolder(folder, folders) {
  return {
    title: `Edit folder ${id(folder.name)}`, method: "FolderService/UpdateFolder", ...COMMON,
    ...update("folder", folder, ["folder", "update", id(folder.name)], [...AVAILABILITY, ...settings(folder, folders)])
  };
}

/** @param {{ name: string }} folder */
export function deleteFolder({ name }) {
  return {
    title: `Delete folder ${id(name)}`, verb: "Delete", method: "FolderService/DeleteFolder", isGrave: true,
    about: "Only an empty folder can be deleted.", done: "Folder deleted.",
    request: () => ({ name }),
    command: () => ["folder", "delete", id(name), "--yes"]
  };
}

/**
 * @param {Folder} folder
 * @param {Folder[]} folders
 * @returns {import("./form.js").Entry[]}
 */
function settings(folder, folders) {
  const others = folders.filter(({ name }) => name !== folder.name);
  return [
    ...declared("Folder", { displayName: {} }),
    ["parent", "Parent folder", reference(others, folder.parent), "parent", { when: () => others.length > 0 }],
    access(folder)
  ];
}
