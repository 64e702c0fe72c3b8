// How full the site or a pool was in the last weeks: the most sessions of each hour against the seats.
import { ask, now } from "./api.js";
import { chart } from "./chart.js";
import { card, element, remark, table } from "./dom.js";
import { count, day, dayAndTime, many, percent } from "./words.js";

const WEEK = 7 * 24;
const KEPT = 5 * 60_000;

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
    chart({
      title: "Peak of each hour", times: hours.map((hour) => hour.startTime), format: count,
      series: [
        { label: "Sessions", values: hours.map((hour) => hour.peakSessions) },
        { label: "Seats", values: hours.map((hour) => hour.seats), colour: "edge" }
      ]
    }),
    element("details", null, element("summary", null, "Weekly usage"),
      table("Weekly usage", WEEKS, weeks(hours), ([first]) => `${first.startTime}`)));
}

// The newest first; the oldest may be short.
export function weeks(hours) {
  return Array.from({ length: Math.ceil(hours.length / WEEK) }, (unused, back) =>
    hours.slice(Math.max(0, hours.length - (back + 1) * WEEK), hours.length - back * WEEK));
}

function busiest(hours) {
  return hours.reduce((most, hour) => hour.peakSessions >= most.peakSessions ? hour : most);
}

function isFull({ peakSessions, seats }) {
  return seats > 0 && peakSessions >= seats;
}
