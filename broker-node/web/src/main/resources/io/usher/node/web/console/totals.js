// The four figures at the top of the overview.
import { element, state } from "./dom.js";
import { count } from "./words.js";

/**
 * @param {Record<string, number>[]} pools
 * @param {number} waiting a user may wait for several pools, so their figures do not add up to this
 */
export function totals(pools, waiting) {
  const total = (/** @type {string} */ field) => pools.reduce((sum, pool) => sum + pool[field], 0);
  /** @type {(name: string, value: number, needsAttention: boolean, more?: string) => Element} */
  const figure = (name, value, needsAttention, more) => element("div", { class: "card" }, element("dt", null, name),
    element("dd", null, needsAttention ? state("warning", count(value)) : count(value),
      more && element("small", null, more)));
  const broken = total("lostHostCount") + total("failedHostCount") + total("unhealthyHostCount");
  const reserve = total("freeSeatCount") + total("offHostCount") + total("startingHostCount");
  return element("dl", { class: "totals" },
    figure("Sessions", total("sessionCount"), false),
    figure("Waiting", waiting, waiting > 0),
    figure("Free seats", total("freeSeatCount"), reserve === 0),
    figure("Open hosts", total("openHostCount"), broken > 0, ` of ${count(total("hostCount"))}`));
}
