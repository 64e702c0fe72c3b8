// Line drawings on a grid of 20 by 20. They only decorate a text or a labelled button.
import { element } from "./dom.js";

/** @type {(x: number, y: number, radius: number) => string} */
const circle = (x, y, radius) =>
  `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;

const SCREEN = "M2.5 3.5h15v10h-15zM7 17h6M10 13.5V17";

/** @type {Record<string, string>} Those of pages are named after their view. */
const PATHS = {
  more: circle(4.5, 10, 0.6) + circle(10, 10, 0.6) + circle(15.5, 10, 0.6),
  page: "M4.5 2.5h7l4 4v11h-11zM11.5 2.5v4h4",
  overview: "M3 9l7-6 7 6v8h-5v-5H8v5H3z",
  sessions: SCREEN,
  users: `${circle(10, 6.5, 3.25)}M3.5 17c1-6 12-6 13 0`,
  reports: "M3 3v14h14M7 13.5v-3M11 13.5v-8M15 13.5V8",
  notifications: "M3.5 14L5 11.5V8a5 5 0 0 1 10 0v3.5l1.5 2.5zM8.5 17h3",
  changes: `${circle(10, 10, 7.25)}M10 6v4l3 2`,
  hosts: "M3 3h14v5.5H3zM3 11.5h14V17H3zM6 5.75h.5M6 14.25h.5",
  pools: "M10 2.5l7.5 4-7.5 4-7.5-4zM2.5 10l7.5 4 7.5-4M2.5 13.5l7.5 4 7.5-4",
  owners: `${SCREEN}M7.5 8.5l2 2 3-4`,
  published: "M3 3h5.5v5.5H3zM11.5 3H17v5.5h-5.5zM3 11.5h5.5V17H3zM11.5 11.5H17V17h-5.5z",
  schedules: "M3 4.5h14V17H3zM3 8.5h14M7 2.5v3M13 2.5v3",
  brokers: `${circle(10, 4.5, 2)}${circle(4.5, 15, 2)}${circle(15.5, 15, 2)}M9 6.5L5.5 13M11 6.5l3.5 6.5M7 15h6`,
  gateways: `${circle(10, 10, 7.25)}M3 10h14M10 3c-4 4-4 10 0 14c4-4 4-10 0-14`,
  credentials: "M9 10a3.25 3.25 0 1 0-6.5 0A3.25 3.25 0 1 0 9 10h8.5v3M14 10v2.5",
  roles: "M10 2.5L16.5 5c0 6-1.5 10-6.5 12.5C5 15 3.5 11 3.5 5z",
  branding: "M10 2.5c3 3.5 5.5 6 5.5 9.5a5.5 5.5 0 0 1-11 0c0-3.5 2.5-6 5.5-9.5z",
  backups: "M2.5 3.5h15v4h-15zM4 7.5v9h12v-9M8 11h4",
  settings: `${circle(7, 6, 2)}${circle(13, 14, 2)}M2.5 6H5M9 6h8.5M2.5 14H11M15 14h2.5`
};

/** @param {string} name */
export function symbol(name) {
  return element("svg", { class: "symbol", viewBox: "0 0 20 20", "aria-hidden": "true" },
    element("path", { d: PATHS[name] ?? PATHS.page }));
}
