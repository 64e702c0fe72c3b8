// Chooses what a search text stands for.
import { find, findUser } from "./search.js";

/**
 * A link to a user leads to the user, even if a host has the same name.
 * @param {import("./paging.js").Choice} choice
 */
export function lookUp({ view, find: sought, decision, page }) {
  return view === "users" ? findUser(sought, decision) : find(sought, decision, page);
}
