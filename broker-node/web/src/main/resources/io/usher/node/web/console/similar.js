// Users and hosts whose names have the search text in them, or differ from it by a typing error.
import { askActivity } from "./activity.js";
import { link } from "./address.js";
import { ask } from "./api.js";
import { bdi, card, element, remark, table } from "./dom.js";
import { readSessions } from "./session-rows.js";
import { isOnRecord } from "./sign-ins.js";
import { closeTo } from "./spelling.js";
import { id } from "./words.js";

/** @typedef {{ name: string, kind: string, href: string }} Match */

const MOST = 20;
const MAX_HOST_ID = 63;

/**
 * @param {string} sought
 * @returns {Promise<Match[]>}
 */
export async function readSimilar(sought) {
  const containing = await readContaining(sought.toLowerCase());
  return containing.length > 0 ? containing : readMistyped(sought.toLowerCase());
}

/**
 * One typing error leaves one half of a name intact, which spares listing all users.
 * @param {string} text
 */
async function readMistyped(text) {
  const middle = Math.floor(text.length / 2);
  const lists = await Promise.all([text.slice(0, middle), text.slice(middle)].map((userContains) =>
    askActivity("UserService/ListUsers", { userContains, pageSize: 1000 })));
  const names = lists.flatMap(({ users }) => users).map(({ user }) => String(user));
  return names.includes(text) ? [] : closeTo(text, [...new Set(names)]).map(userMatch);
}

/** @param {string} name */
function userMatch(name) {
  return { name, kind: "user", href: link({ view: "users", find: name }) };
}

/**
 * Collapses the cards of a name that the site has never seen, if another one was probably meant.
 * @param {{ sought: string, similar?: Match[], decisions: unknown[], waiting: unknown[],
 *   attempts: import("./sign-ins.js").Attempts }} found
 * @param {unknown[]} cards
 */
export function unlessMistyped({ sought, similar, decisions, waiting, attempts }, cards) {
  const isMistyped = similar && similar.length > 0 && decisions.length + waiting.length === 0 && !isOnRecord(attempts);
  return isMistyped
    ? element("details", { class: "unknown" },
      element("summary", null, "Show the page of a user named ", bdi(sought)), cards)
    : cards;
}

/** @param {string} text */
async function readContaining(text) {
  const [{ sessions }, { signIns }, known, { hosts }] = await Promise.all([
    readSessions({ userContains: text }, 100),
    askActivity("SignInService/ListSignIns", { userContains: text, pageSize: 100 }),
    askActivity("UserService/ListUsers", { userContains: text, pageSize: MOST + 2 }),
    text.length > MAX_HOST_ID ? { hosts: [] } : ask("HostService/ListHosts", { idContains: text, pageSize: MOST + 1 })
  ]);
  const users = [...new Set([...sessions, ...signIns, ...known.users].map(({ user }) => String(user)))].sort();
  return [
    ...users.map(userMatch),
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
