// How full the site or a pool was in the last weeks: the most sessions of each hour against the seats.
import { ask, now } from "./api.js";
import { card, element, remark, table } from "./dom.js";
import { count, dayAndTime, many, percent } from "./words.js";

const HOUR = 3_600_000;
const WEEK = 7 * 24;
const KEPT = 5 * 60_000;

// Room above the highest value, so that its line is whole.
const HEADROOM = 1.05;

const WEEKS = [
  { head: "Week starting", cell: (hours) => day(hours[0].startTime) },
  { head: "Peak sessions", kind: "number", cell: (hours) => count(busiest(hours).peakSessions) },
  { head: "Seats", kind: "number", cell: (hours) => count(busiest(hours).seats) },
  { head: "Peak time", cell: (hours) => dayAndTime(busiest(hours).startTime) },
  { head: "Hours at capacity", kind: "number", cell: (hours) => count(hours.filter(isFull).length) }
];

// The pool is empty for the site. Hourly figures are not read again every few seconds: before is the last result.
export async function readUsage(pool, before) {
  if (before?.pool === pool && now() - before.time < KEPT) {
    return before;
  }
  const { hours } = await ask("PoolService/ListPoolUsage", { pool });
  return { pool, hours, time: now() };
}

export function usageCard({ hours }) {
  if (hours.length < 2) {
    return null;
  }
  const peak = busiest(hours);
  const full = hours.filter(isFull).length;
  return card("Usage",
    remark(`Peak: ${many(peak.peakSessions, "session")} on ${dayAndTime(peak.startTime)}`,
      peak.seats > 0 && ` (${percent(peak.peakSessions / peak.seats)} of capacity)`, ". ",
      full > 0 && `Capacity was reached in ${many(full, "hourly interval")}.`),
    chart(hours),
    element("details", null, element("summary", null, "Weekly usage"),
      table("Weekly usage", WEEKS, weeks(hours), ([first]) => `${first.startTime}`)));
}

// The newest first; the oldest may be short.
export function weeks(hours) {
  return Array.from({ length: Math.ceil(hours.length / WEEK) }, (unused, back) =>
    hours.slice(Math.max(0, hours.length - (back + 1) * WEEK), hours.length - back * WEEK));
}

// The table says the same to a screen reader.
function chart(hours) {
  const most = Math.max(1, ...hours.flatMap(({ peakSessions, seats }) => [peakSessions, seats]));
  const steps = (field) => hours.map((hour) => `V${-hour[field]}h1`).join("");
  const viewBox = `0 ${-most * HEADROOM} ${hours.length} ${most * HEADROOM}`;
  const mark = hours.length > WEEK / 2 ? day : dayAndTime;
  return element("div", { class: "chart", "aria-hidden": "true" },
    element("p", null, element("span", null, count(most)),
      element("span", { class: "key sessions" }, "sessions"), element("span", { class: "key seats" }, "seats")),
    element("svg", { viewBox, preserveAspectRatio: "none" },
      element("path", { class: "sessions", d: `M0 0${steps("peakSessions")}V0z` }),
      element("path", { class: "seats", d: `M0 ${-hours[0].seats}${steps("seats")}` })),
    element("p", null, element("span", null, mark(hours[0].startTime)),
      element("span", { class: "wide" }, mark(hours[0].startTime + hours.length * HOUR / 2)),
      element("span", null, "now")));
}

function busiest(hours) {
  return hours.reduce((most, hour) => hour.peakSessions >= most.peakSessions ? hour : most);
}

function isFull({ peakSessions, seats }) {
  return seats > 0 && peakSessions >= seats;
}

function day(time) {
  return new Date(time).toLocaleDateString("en-GB", { day: "numeric", month: "short" });
}
