// Sessions, load and logon time of the last 24 hours, for the site, a pool or a host.
import { ask, now } from "./api.js";
import { chart } from "./chart.js";
import { card, element, remark, table } from "./dom.js";
import { count, dayAndTime, span } from "./words.js";

/**
 * @typedef {{ startTime: number, sessions: number, loadKnown: boolean, cpuPermille: number, memoryPermille: number,
 *   logonDuration: number | null }} Interval
 * @typedef {{ name: string, time: number, step: number, intervals: Interval[] }} History step is in seconds
 * @typedef {{ label: string, of: (interval: Interval) => number | null, format: (value: number) => string }} Measure
 */

const HOUR = 3_600_000;
/** Milliseconds. Brokers sample once a minute. */
const KEPT = 30_000;

const percent = (/** @type {number} */ value) => `${Math.round(value)} %`;

/** @type {Measure[]} */
const MEASURES = [
  { label: "Sessions", of: ({ sessions }) => sessions, format: count },
  { label: "CPU", of: ({ loadKnown, cpuPermille }) => loadKnown ? cpuPermille / 10 : null, format: percent },
  { label: "Memory", of: ({ loadKnown, memoryPermille }) => loadKnown ? memoryPermille / 10 : null, format: percent },
  { label: "Logon time", of: ({ logonDuration }) => logonDuration, format: (value) => `${+value.toFixed(1)} s` }
];

/**
 * @param {string} name of a pool or a host; empty for the site
 * @param {History} [before] the last result
 * @returns {Promise<History>}
 */
export async function readHistory(name, before) {
  if (before?.name === name && now() - before.time < KEPT) {
    return before;
  }
  const { step, intervals } = await ask("LoadHistoryService/GetLoadHistory", { name });
  return { name, time: now(), step, intervals };
}

/** @param {History} history */
export function historyCard({ name, step, intervals }) {
  if (intervals.length === 0) {
    return null;
  }
  const first = intervals[0].startTime;
  const length = (intervals[intervals.length - 1].startTime - first) / step / 1000 + 1;
  const times = Array.from({ length }, (unused, index) => first + index * step * 1000);
  const known = new Map(intervals.map((interval) => [interval.startTime, interval]));
  const [sessions, cpu, memory, logon] = MEASURES.map(({ label, of, format }) =>
    ({ label, format, values: times.map((time) => known.get(time)).map((found) => found ? of(found) : null) }));
  return card("Last 24 hours",
    element("div", { class: "charts" },
      chart({ title: "Sessions", times, series: [sessions], format: sessions.format }),
      chart({ title: "Load", times, series: [cpu, memory], format: percent, top: 100, empty: "No load reported." }),
      chart({ title: "Logon time", times, series: [logon], format: logon.format, empty: "No browser logons yet." })),
    element("details", null, element("summary", null, "Hourly peaks"),
      remark(`The charts show the peak of every ${span(step)}. The history begins anew when this broker restarts.`,
        !name.startsWith("hosts/") && " Load and logon time are averages of the running hosts."),
      hourlyTable(intervals)));
}

/** @param {Interval[]} intervals */
function hourlyTable(intervals) {
  const hourOf = (/** @type {Interval} */ { startTime }) => startTime - startTime % HOUR;
  const columns = MEASURES.map(({ label, of, format }) => ({
    head: label, kind: "number",
    cell: (/** @type {number} */ hour) => {
      const values = intervals.filter((one) => hourOf(one) === hour).map(of).filter((value) => value !== null);
      return values.length > 0 ? format(Math.max(...values)) : "–";
    }
  }));
  const hours = [...new Set(intervals.map(hourOf))].reverse();
  return table("Hourly peaks", [{ head: "Hour", cell: dayAndTime }, ...columns], hours, String);
}
