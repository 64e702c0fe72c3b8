// Links to the page of a user.
import { link } from "./address.js";
import { bdi, element } from "./dom.js";

/**
 * Unlike a search, it never leads to a host of the same name. See look-up.js.
 * @param {string} user
 */
export function userLink(user) {
  return element("a", { href: link({ view: "users", find: user }) }, bdi(user));
}
