// The charts above the totals by day.
import { chart } from "./chart.js";
import { element } from "./dom.js";
import { count } from "./words.js";

/** @typedef {import("./report-rows.js").Total} Total */

/**
 * @param {Total[]} totals days without events have none
 * @param {Date[]} days the local midnights of the period
 */
export function dailyCharts(totals, days) {
  const known = new Map(totals.map((total) => [Date.parse(`${total.key}T00:00`), total]));
  const times = days.map(Number);
  /** @type {(title: string, label: string, of: (total: Total) => number, colour?: string) => Element} */
  const daily = (title, label, of, colour) => {
    const values = times.map((time) => known.get(time)).map((total) => total ? of(total) : 0);
    return chart({ title, times, series: [{ label, values, colour }], format: count, isDaily: true });
  };
  return days.length > 1 && element("div", { class: "charts", "data-key": "charts" },
    daily("Users", "Users", ({ users }) => users),
    daily("Hours connected", "Hours", ({ connected }) => Math.round(connected / 360) / 10),
    daily("Turned away", "Failed or refused", (total) =>
      total.failedSignIns + total.refusedLaunches + total.failedLogons, "warning"));
}
