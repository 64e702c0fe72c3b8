// Users and hosts whose names have the search text in them.
import { askActivity } from "./activity.js";
import { link } from "./address.js";
import { ask } from "./api.js";
import { bdi, card, element, remark, table } from "./dom.js";
import { readSessions } from "./session-rows.js";
import { id } from "./words.js";

/** @typedef {{ name: string, kind: string, href: string }} Match */

const MOST = 20;
const MAX_HOST_ID = 63;

/**
 * @param {string} sought
 * @returns {Promise<Match[]>}
 */
export async function readSimilar(sought) {
  const text = sought.toLowerCase();
  const [{ sessions }, { signIns }, known, { hosts }] = await Promise.all([
    readSessions({ userContains: text }, 100),
    askActivity("SignInService/ListSignIns", { userContains: text, pageSize: 100 }),
    askActivity("UserService/ListUsers", { userContains: text, pageSize: MOST + 2 }),
    text.length > MAX_HOST_ID ? { hosts: [] } : ask("HostService/ListHosts", { idContains: text, pageSize: MOST + 1 })
  ]);
  const users = [...new Set([...sessions, ...signIns, ...known.users].map(({ user }) => String(user)))].sort();
  return [
    ...users.map((name) => ({ name, kind: "user", href: link({ view: "users", find: name }) })),
    ...hosts.map((/** @type {{ name: string }} */ { name }) =>
      ({ name: id(name), kind: "host", href: link({ find: name }) }))
  ].filter(({ name }) => name !== text && name.includes(text));
}

/** @param {Match[]} matches */
export function similarCard(matches) {
  /** @type {import("./report-rows.js").Column<Match>[]} */
  const columns = [
    { head: "Name", cell: ({ name, href }) => element("a", { href }, bdi(name)) },
    { head: "Kind", cell: ({ kind }) => kind }
  ];
  return matches.length > 0 && card("Similar names",
    table("Similar names", columns, matches.slice(0, MOST), (/** @type {Match} */ { kind, name }) => kind + name),
    matches.length > MOST && remark("There are more. Type more of the name."));
}
