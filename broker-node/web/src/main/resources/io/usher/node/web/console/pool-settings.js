// The settings of all pools, side by side.
import { link } from "./address.js";
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, card, element, heading, remark, table } from "./dom.js";
import { newPool } from "./drain.js";
import { moreFacts } from "./facts.js";
import { summaryOf } from "./form.js";
import { timeoutText } from "./kinds.js";
import { deletePool, editPool, isDedicated } from "./pool-form.js";
import { editPower, powerSummary } from "./power-form.js";
import { templatesCard } from "./templates.js";
import { count, id, word } from "./words.js";

/**
 * @typedef {{ seatCount: number, hostCount: number, lostHostCount: number, offHostCount: number,
 *   startingHostCount: number, failedHostCount: number }} Counts
 */
/**
 * @typedef {import("./pool-form.js").Pool & import("./power-form.js").Pool & import("./templates.js").Pool & Counts}
 *   Pool
 */
/** @typedef {import("./pool-form.js").Defaults} Defaults */

// Applies where neither the pool nor the site has a value.
const DEFAULT_SEATS = 250;

/** @returns {Promise<Defaults>} */
export async function read() {
  const { site } = await ask("SiteService/GetSite");
  return {
    maxSessionsPerHost: site.maxSessionsPerHost || DEFAULT_SEATS,
    disconnectedTimeout: site.disconnectedTimeout ?? 0,
    lingerTimeout: site.lingerTimeout ?? 0
  };
}

/**
 * @param {Defaults} defaults
 * @param {{ pools: Pool[], hasMorePools: boolean }} site
 */
export function show(defaults, { pools, hasMorePools }) {
  const buttons = offers("PoolService/UpdatePool", (/** @type {Pool} */ pool) =>
    [offer("Edit", editPool(pool, defaults)), offer("Power", editPower(pool)), offer("Delete", deletePool(pool))]);
  const wrapped = columns(defaults).map((column) => ({ ...column, kind: `wrapped ${column.kind ?? ""}` }));
  return [
    heading("Pools", offer("New pool", newPool())),
    remark("Values marked “site” are inherited from the site. A host can have its own seats and timeouts."),
    element("div", { class: "card" },
      pools.length > 0
        ? table("Pool settings", [...wrapped, buttons], pools, (/** @type {Pool} */ { name }) => name)
        : remark("No pools yet."),
      hasMorePools && remark("The site has more pools than this page shows.")),
    templatesCard(pools),
    pools.length > 0 && card("All settings", pools.map((pool) => moreFacts(`Pool ${id(pool.name)}`,
      () => [editPool(pool, defaults), editPower(pool)].flatMap(({ fields }) => summaryOf(fields)))))
  ];
}

/**
 * @param {Defaults} defaults
 * @returns {{ head: string, kind?: string, cell: (pool: Pool) => unknown }[]}
 */
function columns(defaults) {
  const timeout = (/** @type {"disconnectedTimeout" | "lingerTimeout"} */ field) => (/** @type {Pool} */ pool) =>
    pool[field] === null ? inherited(timeoutText(defaults[field])) : timeoutText(pool[field]);
  return [
    {
      head: "Pool",
      cell: ({ name, description }) => [
        element("a", { href: link({ pool: id(name) }) }, id(name)),
        description && element("small", null, bdi(description))
      ]
    },
    { head: "Load balancing", cell: ({ method }) => word("BalancingMethod", method) },
    { head: "Seats per host", cell: (pool) => seats(pool, defaults) },
    {
      head: "Sessions per user", kind: "wide",
      cell: ({ oneSessionPerUser, userSessionLimit }) => oneSessionPerUser ? "1" : userSessionLimit || "no limit"
    },
    { head: "Idle timeout", kind: "wide", cell: ({ idleTimeout }) => timeoutText(idleTimeout ?? 0) },
    { head: "Disconnected timeout", cell: timeout("disconnectedTimeout") },
    { head: "Linger timeout", kind: "wide", cell: timeout("lingerTimeout") },
    { head: "Min. open hosts", kind: "wide", cell: ({ minOpenHosts }) => count(minOpenHosts) },
    { head: "Power", cell: powerSummary }
  ];
}

/**
 * @param {Pool} pool
 * @param {Defaults} defaults
 */
function seats(pool, defaults) {
  const { maxSessionsPerHost, seatCount } = pool;
  if (isDedicated(pool)) {
    return "1 (dedicated)";
  }
  const limit = maxSessionsPerHost || defaults.maxSessionsPerHost;
  const setting = maxSessionsPerHost > 0 ? count(limit) : inherited(count(limit));
  const up = pool.hostCount - pool.lostHostCount - pool.offHostCount - pool.startingHostCount - pool.failedHostCount;
  // Hosts can have their own setting, and xrdp has a limit too.
  return seatCount === limit * up
    ? setting
    : [`${count(Math.round(seatCount / up))} on average`, element("small", null, "Setting: ", setting)];
}

/** @param {string} value */
function inherited(value) {
  return element("span", { class: "remark" }, `${value} (site)`);
}
