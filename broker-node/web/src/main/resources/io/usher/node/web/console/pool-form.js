// Changes of a pool. See dialog.js and form.js.
import { declared, others } from "./declared.js";
import { update } from "./form.js";
import { timeoutText } from "./kinds.js";
import { POWER_SETTINGS } from "./power-form.js";
import { count, id, many } from "./words.js";

/**
 * @typedef {object} Settings Timeouts are in seconds: 0 for never, null for the site's.
 * @property {string} description
 * @property {string} method
 * @property {number} maxSessionsPerHost 0 for the site's
 * @property {number} minOpenHosts
 * @property {number | null} idleTimeout null for never
 * @property {number | null} disconnectedTimeout
 * @property {number | null} lingerTimeout
 * @property {boolean} oneSessionPerUser
 * @property {number} userSessionLimit
 * @property {boolean} sessionSharing
 */
/** @typedef {Settings & { name: string, etag: string, dedicated: string, openHostCount: number }} Pool */
/** @typedef {{ maxSessionsPerHost: number, disconnectedTimeout: number, lingerTimeout: number }} Defaults */

/**
 * @param {Pool} pool
 * @param {Defaults} defaults the site's values
 */
export function editPool(pool, defaults) {
  return {
    title: `Edit pool ${id(pool.name)}`, method: "PoolService/UpdatePool",
    ...update("pool", pool, ["pool", "update", id(pool.name)], settings(defaults)),
    verdict: (/** @type {{ pool: Settings }} */ answer) => consequences(pool, answer.pool, defaults)
  };
}

/** @param {{ name: string }} pool */
export function deletePool({ name }) {
  return {
    title: `Delete pool ${id(name)}`, verb: "Delete", method: "PoolService/DeletePool", isGrave: true,
    about: "Move or remove its hosts and resources first.", done: "Pool deleted.",
    request: () => ({ name }),
    command: () => ["pool", "delete", id(name), "--yes"]
  };
}

/** @param {{ dedicated: string }} pool */
export function isDedicated({ dedicated }) {
  return dedicated === "DEDICATION_USER" || dedicated === "DEDICATION_DEVICE";
}

/** @param {Defaults} defaults */
function settings(defaults) {
  const when = (/** @type {Settings} */ values) => !values.oneSessionPerUser;
  const listed = declared("Pool", {
    description: {}, method: {},
    maxSessionsPerHost: { placeholder: `${count(defaults.maxSessionsPerHost)} (site)` },
    minOpenHosts: { hint: "Draining leaves this many open." },
    dedicated: {},
    bindingUnused: { when: isDedicated, hint: "Such as 90d. The host then has no owner." },
    idleTimeout: { hint: "Warns a user who gives no input, and disconnects them after this time, such as 30m." },
    disconnectedTimeout: {
      placeholder: `${timeoutText(defaults.disconnectedTimeout)} (site)`,
      hint: "Logs off a disconnected session after this time, such as 90m, 8h, 2d or never."
    },
    lingerTimeout: {
      placeholder: `${timeoutText(defaults.lingerTimeout)} (site)`,
      hint: "The same for an application session that is disconnected or has no application open."
    },
    oneSessionPerUser: {}, userSessionLimit: { when }, sessionSharing: { when }
  });
  return [...listed, ...others("Pool", [...listed, ...POWER_SETTINGS])];
}

/**
 * @param {Pool} before
 * @param {Settings} after
 * @param {Defaults} defaults
 */
function consequences(before, after, defaults) {
  const seats = (/** @type {Settings} */ pool) => pool.maxSessionsPerHost || defaults.maxSessionsPerHost;
  return [
    after.idleTimeout !== null && before.idleTimeout === null
      && "A browser that is still signed in can reconnect with a click, so also set an idle timeout for sign-ins.",
    after.method !== before.method && "The method applies to new sessions. Existing ones stay on their hosts.",
    seats(after) < seats(before) && "A host with more sessions than seats keeps them, and gets no new ones.",
    after.minOpenHosts > before.minOpenHosts && after.minOpenHosts >= before.openHostCount
      && `The pool has ${many(before.openHostCount, "open host")}, so draining one will have to ignore the minimum.`
  ];
}
