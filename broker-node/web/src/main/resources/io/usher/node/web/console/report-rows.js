// The columns of the reports, on the page and in CSV.
import { bar, bdi, burden, state } from "./dom.js";
import { identityName } from "./names.js";
import { userLink } from "./user-link.js";
import { clock, count, id, plain } from "./words.js";

/**
 * @typedef {{ position: string, eventTime: number, kind: string, user: string, clientAddress: string,
 *   clientName: string, gateway: string, resource: string, host: string, session: string, detail: string,
 *   count: number }} AccessEvent
 * @typedef {{ key: string, users: number, signIns: number, failedSignIns: number, launches: number,
 *   refusedLaunches: number, failedLogons: number, connections: number, connected: number, lastTime: number }} Total
 */

/**
 * @template Row
 * @typedef {{ head: string, kind?: string, cell: (row: Row) => unknown }} Column
 */

/** @param {string} word such as no-seat */
export function spoken(word) {
  return word.replaceAll("-", " ").replace(/^sign (in|out)/, "sign-$1");
}

/**
 * Such as "no account on h1".
 * @param {AccessEvent} event
 */
export function logonFailure({ detail, host }) {
  return `${detail === "no-home" ? "no home folder" : spoken(detail)} on ${id(host)}`;
}

/** @param {AccessEvent} event */
export function isCrash({ kind, detail }) {
  return kind === "KIND_SESSION_END" && detail === "crashed";
}

/** @param {AccessEvent} event */
function what(event) {
  const { kind } = event;
  if (kind === "KIND_SHADOW") {
    return "help-desk request";
  }
  const text = spoken(plain(kind, "KIND_"));
  return /FAILED|REFUSED/.test(kind) || isCrash(event) ? state("warning", text) : text;
}

/**
 * "carol asked to watch: declined" for a request of the help desk.
 * @param {AccessEvent} event
 */
function why(event) {
  const { kind, detail, clientName, count: times } = event;
  if (kind === "KIND_LOGON_FAILED") {
    return logonFailure(event);
  }
  if (kind === "KIND_SHADOW") {
    const [mode, answer] = detail.split("-");
    const helper = identityName(clientName) || "The help desk";
    return [bdi(helper), ` asked to ${mode === "view" ? "watch" : mode}: ${answer}`];
  }
  return [spoken(detail) || "–", times > 1 && ` (${count(times)}×)`];
}

/** @type {Column<AccessEvent>[]} */
export const EVENT_COLUMNS = [
  { head: "Time", kind: "time", cell: ({ eventTime }) => clock(eventTime) },
  { head: "Event", cell: what },
  { head: "User", cell: ({ user }) => user ? userLink(user) : "–" },
  { head: "From", cell: ({ clientAddress }) => bdi(clientAddress || "–") },
  { head: "Resource", cell: ({ resource }) => id(resource) || "–" },
  { head: "Host", cell: ({ host }) => id(host) || "–" },
  { head: "Detail", cell: why }
];

/**
 * @param {string} by day, user, resource or host
 * @param {Total[]} totals
 * @returns {Column<Total>[]}
 */
export function totalColumns(by, totals) {
  const longest = Math.max(3600, ...totals.map(({ connected }) => connected));
  /** @type {(head: string, cell: (total: Total) => unknown) => Column<Total>} */
  const number = (head, cell) => ({ head, kind: "number", cell });
  const signIns = [
    number("Sign-ins", ({ signIns }) => count(signIns)), number("Failed", ({ failedSignIns }) => burden(failedSignIns))
  ];
  return [
    { head: by.charAt(0).toUpperCase() + by.slice(1), cell: ({ key }) => bdi(key || "unknown name") },
    ...by === "user" ? [] : [number("Users", ({ users }) => count(users))],
    ...by === "user" || by === "day" ? signIns : [],
    number("Launches", ({ launches }) => count(launches)),
    number("Refused", ({ refusedLaunches }) => burden(refusedLaunches)),
    number("Failed logons", ({ failedLogons }) => burden(failedLogons)),
    number("Connections", ({ connections }) => count(connections)),
    {
      head: "Hours", kind: "level", cell: ({ connected }) => [bar(connected / longest), (connected / 3600).toFixed(1)]
    },
    { head: "Last", kind: "time wide", cell: ({ lastTime }) => clock(lastTime) }
  ];
}

/** @param {AccessEvent[]} events */
export function eventsAsCsv(events) {
  return [
    ["time", "event", "user", "client_address", "client_name", "gateway", "resource", "host", "session", "detail",
      "count", "position"],
    ...events.map((event) => [
      new Date(event.eventTime).toISOString(), plain(event.kind, "KIND_"), event.user, event.clientAddress,
      event.clientName, event.gateway, id(event.resource), id(event.host), id(event.session), event.detail, event.count,
      event.position
    ])
  ];
}

/**
 * @param {Total[]} totals
 * @param {string} by
 */
export function totalsAsCsv(totals, by) {
  return [
    [by, "users", "sign_ins", "failed_sign_ins", "launches", "refused_launches", "connections", "connected_seconds",
      "last_time"],
    ...totals.map((total) => [
      total.key, total.users, total.signIns, total.failedSignIns, total.launches, total.refusedLaunches,
      total.connections, Math.floor(total.connected), new Date(total.lastTime).toISOString()
    ])
  ];
}
