// The columns of the reports, on the page and in CSV.
import { CSV_COLUMNS, TOTAL_COLUMNS } from "./contract.js";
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

/** The figures that are best when they are 0. */
const FAILURE = /^(failed|refused)/;

/**
 * @param {keyof typeof TOTAL_COLUMNS} by
 * @param {Total[]} totals
 * @returns {Column<any>[]}
 */
export function totalColumns(by, totals) {
  const longest = Math.max(3600, ...totals.map(({ connected }) => connected));
  const nameless = by === "group" ? "no known group" : "unknown name";
  return [
    {
      head: by.charAt(0).toUpperCase() + by.slice(1), kind: by === "day" ? "time" : undefined,
      cell: ({ key }) => bdi(key || nameless)
    },
    ...TOTAL_COLUMNS[by].map(([head, field, unit]) => /** @type {Record<string, Column<any>>} */ ({
      number: { head, kind: "number", cell: (total) => (FAILURE.test(field) ? burden : count)(total[field]) },
      duration: { head, kind: "level", cell: (total) => [bar(total[field] / longest), hours(total[field])] },
      time: { head, kind: "time wide", cell: (total) => clock(total[field]) }
    })[unit])
  ];
}

/** @param {number} seconds */
function hours(seconds) {
  return (Math.floor(seconds) / 3600).toFixed(1);
}

/** @type {Record<string, (value: any) => string | number>} As `usher report --excel` writes each unit. */
const CELLS = {
  text: String, number: Number, name: id, word: (kind) => plain(kind, "KIND_"), duration: Math.floor,
  time: (time) =>
    new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace("T", " ")
};

/**
 * The heads, and then the cells of each row.
 * @param {Record<string, any>[]} rows
 * @param {string} [by] what the rows are totals of; without it, they are events
 */
export function asCsv(rows, by) {
  const columns = by ? [[by, "key", "text"], ...CSV_COLUMNS.totals] : CSV_COLUMNS.events;
  const cells = rows.map((row) => columns.map(([, field, unit]) => CELLS[unit](row[field])));
  return [columns.map(([head]) => head), ...cells];
}
