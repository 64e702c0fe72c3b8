// Charts over time, drawn by uPlot. The library is loaded when a page first shows one.
import { element } from "./dom.js";
import { painted } from "./patch.js";
import { day, dayAndTime } from "./words.js";

/**
 * @typedef {{ label: string, values: (number | null)[], colour?: string }} Series colour is a variable of the CSS
 * @typedef {object} Chart
 * @property {string} title
 * @property {number[]} times in milliseconds, evenly spaced
 * @property {Series[]} series the first is filled, and a second one dashed; null is a gap
 * @property {(value: number) => string} format
 * @property {number} [top] of the axis; by default it follows the values
 * @property {boolean} [isDaily] draws a bar for each day
 * @property {string} [empty] what to say if there are no values
 */

/** See StaticFiles. */
const LIBRARY = "./uplot/uplot.js";
const HEIGHT = 150;
const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const WHOLE_STEPS = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7].flatMap((power) => [power, 2 * power, 5 * power]);

/** @type {WeakMap<Element, { contents: string, remove: () => void }>} */
const plots = new WeakMap();

/**
 * A figure whose text alternative names the peak and the latest value. Callers put a table of the values nearby.
 * @param {Chart} wanted
 */
export function chart(wanted) {
  const { title, series, empty = "No data." } = wanted;
  const summary = series.map((one) => summarize(one, wanted)).join(" ").trim();
  return element("figure", { "data-key": title }, element("figcaption", null, title), summary
    ? painted(element("div", { class: "plot", role: "img", "aria-label": summary }), (place) => paint(place, wanted))
    : element("p", { class: "plot remark" }, empty));
}

/** @type {(series: Series, chart: Chart) => string} */
function summarize({ label, values }, { times, format, isDaily }) {
  const known = values.filter((value) => value !== null);
  if (known.length === 0) {
    return "";
  }
  const peak = Math.max(...known);
  const time = (isDaily ? day : dayAndTime)(times[values.lastIndexOf(peak)]);
  return `${label}: peak ${format(peak)} on ${time}, latest ${format(known[known.length - 1])}.`;
}

/** @type {(place: HTMLElement, chart: Chart) => Promise<void>} */
async function paint(place, wanted) {
  const { default: Plot } = await import(LIBRARY);
  const contents = JSON.stringify(wanted);
  if (!place.isConnected || plots.get(place)?.contents === contents) {
    return;
  }
  plots.get(place)?.remove();
  const size = () => ({ width: place.clientWidth, height: HEIGHT });
  const plot = new Plot({ ...size(), ...options(wanted, Plot) },
    [wanted.times, ...wanted.series.map(({ values }) => values)], place);
  const scheme = matchMedia("(prefers-color-scheme: dark)");
  scheme.onchange = () => plot.redraw();
  // An element that leaves the page changes its size too.
  const observer = new ResizeObserver(() => place.isConnected ? plot.setSize(size()) : remove());
  const remove = () => {
    observer.disconnect();
    scheme.onchange = null;
    plot.destroy();
  };
  observer.observe(place);
  plots.set(place, { contents, remove });
}

/** @type {(chart: Chart, Plot: any) => object} */
function options(wanted, Plot) {
  const { times, series, format, top, isDaily } = wanted;
  const last = times[times.length - 1];
  const highest = Math.max(2, ...series.flatMap(({ values }) => values.map(Number)));
  const period = isDaily ? [times[0] - DAY / 2, last + DAY / 2] : [Math.min(times[0], last - HOUR), last];
  // The legend shows the values under the pointer, or else the latest ones.
  /** @type {(values: (number | null)[], text: Chart["format"]) => (...args: any[]) => string} */
  const legend = (values, text) => (plot, value, number, index) => {
    const shown = values.at(index ?? -1) ?? null;
    return shown === null ? "–" : text(shown);
  };
  return {
    ms: 1,
    padding: [8, 18, 0, 0],
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    legend: { markers: { stroke: (/** @type {unknown} */ plot, /** @type {number} */ number) =>
      `var(--${colourOf(series[number - 1], number - 1)})`, fill: () => null } },
    scales: { x: { range: period }, y: { range: [0, top ?? Plot.rangeNum(0, highest, 0.1, true)[1]] } },
    axes: axes(wanted, top ?? highest),
    series: [{ value: legend(times, isDaily ? day : dayAndTime) }, ...series.map((one, index) => ({
      label: one.label,
      value: legend(one.values, format),
      stroke: colour(colourOf(one, index)),
      width: isDaily ? 0 : 1.5,
      ...index === 0 ? { fill: colour(colourOf(one, index), isDaily ? "" : "30") } : { dash: [5, 3] },
      ...isDaily && { paths: Plot.paths.bars({ size: [0.7, 40] }) },
      points: { show: false, size: 6, width: 3, filter: () => isDaily ? null : isolatedPoints(one.values) }
    }))]
  };
}

/** @type {(chart: Chart, highest: number) => object[]} */
function axes({ format, isDaily }, highest) {
  const axis = { stroke: colour("quiet"), font: "11px system-ui, sans-serif", ticks: { show: false } };
  /** @type {(text: Chart["format"]) => (plot: unknown, ticks: number[]) => string[]} */
  const labels = (text) => (plot, ticks) => ticks.map((tick) => text(tick));
  const time = (/** @type {number} */ tick) =>
    new Date(tick).toLocaleTimeString("en-GB", { timeStyle: "short" }).replace("00:00", day(tick));
  const days = isDaily && { incrs: [1, 2, 7, 15, 30, 90, 180].map((number) => number * DAY), values: labels(day) };
  return [
    { ...axis, size: 24, space: 55, grid: { show: false }, values: labels(time), ...days },
    { ...axis, size: 14 + 7 * format(Math.ceil(highest)).length, space: 22, incrs: WHOLE_STEPS,
      grid: { stroke: colour("line"), width: 1 }, values: labels(format) }
  ];
}

/** @type {(series: Series, index: number) => string} */
function colourOf(series, index) {
  return series.colour ?? (index === 0 ? "part" : "second");
}

/**
 * A canvas knows no variables, so this looks one up at each drawing.
 * @param {string} name
 * @param {string} opacity two hexadecimal digits
 */
function colour(name, opacity = "") {
  return () => getComputedStyle(document.body).getPropertyValue(`--${name}`).trim() + opacity;
}

/**
 * A value between two gaps has no line.
 * @param {Series["values"]} values
 */
function isolatedPoints(values) {
  return [...values.keys()].filter((at) => values[at] !== null && (values[at - 1] ?? values[at + 1] ?? null) === null);
}
