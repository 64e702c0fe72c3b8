// The access record: totals, and for those who may see names, the latest events.
import { ask, now } from "./api.js";
import { may } from "./caller.js";
import { REPORT_KINDS } from "./contract.js";
import { saveCsv } from "./csv.js";
import { announce } from "./dialog.js";
import { element, heading, remark, state, table } from "./dom.js";
import { PAGE, pager, selectFilter, textFilter } from "./paging.js";
import { dailyCharts } from "./report-charts.js";
import { EVENT_COLUMNS, asCsv, totalColumns } from "./report-rows.js";
import { count, dayAndTime } from "./words.js";
import { ZONE } from "./zone.js";

/**
 * @typedef {{ label: string, by?: Parameters<typeof totalColumns>[0], kinds?: string[] }} Report totals by something,
 *   or events of some kinds
 * @typedef {import("./paging.js").Choice} Choice
 * @typedef {{ gaps: { startTime: number | null, endTime: number }[], damagedFiles: string[] }} Omissions
 * @typedef {{ rows: any[], next: string, omissions: Omissions }} Page next is empty at the end
 */

/** @type {Record<string, Report>} */
const REPORTS = {
  "": { label: "Totals by day", by: "day" },
  users: { label: "Totals by user", by: "user" },
  groups: { label: "Totals by group", by: "group" },
  resources: { label: "Totals by resource", by: "resource" },
  hosts: { label: "Totals by host", by: "host" },
  "sign-ins": { label: "Sign-ins", kinds: REPORT_KINDS["sign-ins"] },
  failures: { label: "Failures", kinds: REPORT_KINDS.failures },
  usage: { label: "Usage", kinds: REPORT_KINDS.usage },
  shadowing: { label: "Watching and control", kinds: ["KIND_SHADOW"] },
  events: { label: "All events", kinds: [] }
};

const PERIODS = [["1", "Today"], ["", "Last 7 days"], ["30", "Last 30 days"], ["90", "Last 90 days"],
  ["365", "Last 365 days"]];

// The longest period fits on one page.
const SHOWN_DAYS = 365;
const MOST_SAVED = 100_000;
// A report is read again after this many times as long as it took, so that an open page does not keep a broker busy.
const REST = 50;

const seesNames = () => may("ReportService/ListAccessEvents");

function offered() {
  return Object.entries(REPORTS).filter(([, { by }]) => seesNames() || (by && by !== "user" && by !== "group"));
}

/** @param {Choice} choice */
function reportOf({ only }) {
  return offered().find(([key]) => key === only)?.[1] ?? REPORTS[""];
}

/**
 * The local midnights of the selected period.
 * @param {Choice} choice
 */
function daysOf(choice) {
  const length = Number(PERIODS.find(([key]) => key === choice.days)?.[0] || 7);
  const today = new Date(now());
  return Array.from({ length }, (unused, index) =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - length + 1 + index));
}

/** @param {Choice} choice */
function filterOf(choice) {
  const [start] = daysOf(choice);
  const user = seesNames() ? choice.named.trim() : "";
  return { startTime: start.toISOString(), kinds: reportOf(choice).kinds, user };
}

/**
 * @param {Report} report
 * @param {object} filter
 * @param {{ pageSize: number, from: string }} page
 * @returns {Promise<Page>}
 */
async function readPage({ by }, filter, { pageSize, from }) {
  if (by) {
    const { totals, nextPageToken, omissions } = await ask("ReportService/ListAccessTotals", {
      filter, grouping: `GROUPING_${by.toUpperCase()}`, timeZone: ZONE,
      withoutNames: !seesNames(), pageSize, pageToken: from
    });
    return { rows: totals, next: nextPageToken, omissions };
  }
  const { events, hasMore, nextPosition, omissions } = await ask("ReportService/ListAccessEvents",
    { filter, newestFirst: true, pageSize, afterPosition: from });
  return { rows: events, next: hasMore ? nextPosition : "", omissions };
}

/**
 * @param {Choice} choice
 * @param {unknown} site
 * @param {Page & { freshUntil: number }} [before]
 */
export async function read(choice, site, before) {
  const began = performance.now();
  if (before && began < before.freshUntil) {
    return before;
  }
  const report = reportOf(choice);
  const pageSize = report.by === "day" ? SHOWN_DAYS : PAGE;
  const page = await readPage(report, filterOf(choice), { pageSize, from: choice.page });
  return { ...page, freshUntil: began + (performance.now() - began) * REST };
}

/** @param {Choice} choice */
async function save(choice) {
  const report = reportOf(choice);
  const filter = filterOf(choice);
  const rows = [];
  let from = "";
  do {
    const page = await readPage(report, filter, { pageSize: 5000, from });
    rows.push(...page.rows);
    from = page.next;
  } while (from && rows.length < MOST_SAVED);
  if (from) {
    throw new Error(`the report has more than ${count(MOST_SAVED)} rows. Choose a shorter period, or use usher report`);
  }
  saveCsv(`usher-${choice.only || "days"}.csv`, asCsv(report.by ? rows : rows.reverse(), report.by));
}

/**
 * @param {Page} page
 * @param {unknown} site
 * @param {Choice} choice
 */
export function show({ rows, next, omissions }, site, choice) {
  const { label, by } = reportOf(choice);
  const download = () => save(choice).catch(({ message }) => announce(`Could not download: ${message}.`));
  return [
    heading("Reports", element("button", { type: "button", onclick: download }, "Download CSV")),
    !seesNames() && remark("Reports with names need the role admin or reporter."),
    element("div", { class: "card" },
      filters(choice),
      notes(omissions),
      by === "group" && remark("Users count for each group of their latest sign-in, if that was within 30 days."),
      by === "day" && rows.length > 0 && dailyCharts(rows, daysOf(choice)),
      pager(by ?? "event", { shown: rows.length, next }, choice),
      rows.length === 0 ? remark(nothing(choice, next)) : table(label,
        by ? totalColumns(by, rows) : EVENT_COLUMNS, rows, (/** @type {any} */ row) => row.position ?? `/${row.key}`))
  ];
}

/** @param {Choice} choice */
function filters(choice) {
  return element("div", { class: "filters" },
    selectFilter("Report", "only", offered().map(([key, { label }]) => [key, label]), choice),
    selectFilter("Period", "days", PERIODS, choice),
    seesNames() && textFilter("Only this user", choice));
}

/**
 * @param {Choice} choice
 * @param {string} next
 */
function nothing(choice, next) {
  const isFiltered = choice.named || choice.page || next || reportOf(choice).kinds?.length;
  return isFiltered ? "No matches on this page." : "Nothing was recorded in this period.";
}

/** @param {Omissions} omissions */
function notes({ gaps, damagedFiles }) {
  /** @param {string} text */
  const warning = (text) => element("p", null, state("warning", text));
  return [
    gaps.map(({ startTime, endTime }) => startTime === null
      ? remark(`This broker's access record begins on ${dayAndTime(endTime)}.`)
      : warning(`Events from ${dayAndTime(startTime)} to ${dayAndTime(endTime)} may be missing on this broker.`)),
    damagedFiles.map((file) => warning(`Events are missing: this broker's file ${file} is damaged.`))
  ];
}
