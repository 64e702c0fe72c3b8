// The groups that would give a user access to the resources that no rule allows.
import { ask } from "./api.js";
import { bdi } from "./dom.js";
import { readAll } from "./resources.js";

/** @typedef {import("./access-form.js").Filter & { name: string }} Owner a resource or a folder */
/** @typedef {Map<string, string[]>} Wanted by the name of the owner */

/**
 * @param {{ visibility: string }[]} seen the resources as the user sees them
 * @returns {Promise<Wanted | undefined>}
 */
export async function readWantedGroups(seen) {
  if (!seen.some(({ visibility }) => visibility === "VISIBILITY_ACCESS_DENIED")) {
    return undefined;
  }
  const [{ resources }, { folders }] =
    await Promise.all([readAll(), ask("FolderService/ListFolders", { pageSize: 1000 })]);
  return new Map([...resources, ...folders].map((/** @type {Owner} */ { name, filterRules }) => [name, [...new Set(
    filterRules.filter(({ effect }) => effect === "FILTER_EFFECT_ALLOW").flatMap(({ criteria }) => criteria)
      .filter(({ kind, negated }) => kind === "KIND_GROUP" && !negated).flatMap(({ objects }) => objects))]]));
}

/**
 * The end of the sentence that no rule allows a resource.
 * @param {Wanted | undefined} wanted
 * @param {string} owner
 */
export function groupHint(wanted, owner) {
  const groups = wanted?.get(owner) ?? [];
  return groups.length > 0
    && [`; its rules ask for the ${groups.length === 1 ? "group" : "groups"} `, bdi(groups.join(", "))];
}
