// Reads sessions, and shows them with what the help desk can do about each.
import { isInPortal, link } from "./address.js";
import { ask, now } from "./api.js";
import { disconnect, end, logOff, message, reset } from "./assist.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, remark, state, table } from "./dom.js";
import { userLink } from "./user-link.js";
import { id, isolated, span, word } from "./words.js";

/**
 * @typedef {{ name: string, user: string, resource: string, runningResources: string[], host: string, state: string,
 *   stateTime: number, clientName: string, clientAddress: string }} Session
 */

/** A broker looks at 10,000 sessions for one answer, so a rare match takes several. */
const MAX_REQUESTS = 10;

/** @type {Record<string, string>} */
const LEVELS = { STATE_ACTIVE: "good", STATE_IDLE: "good", STATE_LOST: "bad" };

/** @type {import("./report-rows.js").Column<Session>[]} */
const COLUMNS = [
  { head: "User", cell: ({ user }) => userLink(user) },
  { head: "Resource", cell: ({ resource }) => id(resource) || "–" },
  { head: "Running", cell: ({ runningResources }) => runningResources.map(id).join(", ") || "–" },
  { head: "State", cell: condition },
  { head: "Host", cell: ({ host }) => element("a", { href: link({ find: host }) }, id(host)) },
  { head: "Client", kind: "wide", cell: ({ clientName, clientAddress }) => bdi(clientName || clientAddress || "–") },
  { head: "Session", kind: "wide", cell: ({ name }) => element("a", { href: link({ find: id(name) }) }, "Details") }
];

/**
 * One page of the sessions that match; next is the token of the page after it, or empty.
 * @param {object} filter fields of ListSessions
 * @param {number} size
 */
export async function readSessions(filter, size, pageToken = "") {
  /** @type {Session[]} */
  const sessions = [];
  let next = pageToken;
  let requests = 0;
  do {
    const listed = await ask("SessionService/ListSessions",
      { ...filter, pageSize: size - sessions.length, pageToken: next });
    sessions.push(...listed.sessions);
    next = listed.nextPageToken;
  } while (next && sessions.length < size && ++requests < MAX_REQUESTS);
  return { sessions, next };
}

/**
 * @param {Session[]} sessions
 * @param {string} without the head of a column that would be the same in every row
 */
export function sessionTable(sessions, without = "") {
  const buttons = offers("ActionService/RequestActions", sessionButtons);
  const columns = [...COLUMNS.filter(({ head }) => head !== without), buttons];
  return [
    table("Sessions", columns, sessions, (/** @type {Session} */ { name }) => name),
    buttons && sessions.some((session) => session.state === "STATE_DISCONNECTED")
      && remark("A disconnected session cannot get a message, because nobody is there to read it.")
  ];
}

/** @param {Session} session */
function sessionButtons(session) {
  switch (session.state) {
    case "STATE_ACTIVE":
    case "STATE_IDLE":
      return [
        shadowLinks(session), offer("Message", message({ session: session.name, user: session.user })),
        offer("Disconnect", disconnect(session)), offer("Log off", logOff(session)), offer("Reset", reset(session))
      ];
    case "STATE_DISCONNECTED": return [offer("Log off", logOff(session)), offer("Reset", reset(session))];
    case "STATE_ENDED": return [];
    default: return offer("End", end(session));
  }
}

/**
 * Only a portal can show a desktop.
 * @param {Session} session
 */
function shadowLinks(session) {
  return isInPortal() && [["Watch", "view"], ["Control", "control"]]
    .map(([label, mode]) => element("a", {
      class: "button", href: `/shadow.html?${new URLSearchParams({ session: id(session.name), mode })}`,
      target: "_blank", "aria-label": `${label} the session of ${isolated(session.user)} in a new tab`
    }, label));
}

/** @param {Session} session */
function condition(session) {
  return state(LEVELS[session.state] ?? "notice",
    `${word("Session.State", session.state)} for ${span((now() - session.stateTime) / 1000)}`);
}
