// Chooses what a search text stands for.
import { find, findUser } from "./search.js";

/**
 * A link to a user leads to the user, even if a host has the same name.
 * @param {import("./paging.js").Choice} choice
 */
export async function lookUp({ view, find: sought, decision, page }) {
  if (view === "users") {
    return findUser(sought, decision);
  }
  /** @type {any} */
  const found = await find(sought, decision, page);
  const isGoneHost = sought.startsWith("hosts/") && found.isUser && found.sessions.length === 0 && !found.decision;
  return isGoneHost ? { ...found, isUser: false } : found;
}
