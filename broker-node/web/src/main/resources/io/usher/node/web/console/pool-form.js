// Changes of a pool. See dialog.js and form.js.
import { update } from "./form.js";
import {
  FLAG, INHERITED_LIMIT, INHERITED_TIMEOUT, LIMIT, NUMBER, TEXT, choice, timeout, timeoutText
} from "./kinds.js";
import { WORDS, count, id, many } from "./words.js";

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
/** @typedef {{ disconnectedTimeout?: number | null, lingerTimeout?: number | null }} Timeouts */

const METHOD = choice("BALANCING_METHOD_", Object.fromEntries(Object.entries(WORDS.BalancingMethod)
  .filter(([, text]) => text).map(([constant, text]) => [constant.replace("BALANCING_METHOD_", ""), text])));
const DEDICATION = choice("DEDICATION_", { OFF: "No", USER: "One for each user", DEVICE: "One for each device" });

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

/**
 * @param {Defaults} defaults
 * @returns {import("./form.js").Settings<"Pool">}
 */
function settings(defaults) {
  const when = (/** @type {Settings} */ values) => !values.oneSessionPerUser;
  return [
    ["description", "Description", TEXT, "description"],
    ["method", "Load-balancing method", METHOD, "method"],
    ["maxSessionsPerHost", "Seats per host", INHERITED_LIMIT, "max-sessions-per-host",
      { placeholder: `${count(defaults.maxSessionsPerHost)} (site)` }],
    ["minOpenHosts", "Minimum of open hosts", NUMBER, "min-open-hosts", { hint: "Draining leaves this many open." }],
    ["dedicated", "Dedicated hosts", DEDICATION, "dedicated"],
    ["bindingUnused", "Release an unused host after", timeout("never"), "binding-unused",
      { when: isDedicated, hint: "Such as 90d. The next user may then get it, with the files on it." }],
    ["idleTimeout", "Idle timeout", timeout("never"), "idle-timeout",
      { hint: "Warns a user who gives no input, and disconnects them after this time, such as 30m." }],
    ["disconnectedTimeout", "Disconnected timeout", INHERITED_TIMEOUT, "disconnected-timeout", {
      placeholder: `${timeoutText(defaults.disconnectedTimeout)} (site)`,
      hint: "Logs off a disconnected session after this time, such as 90m, 8h, 2d or never."
    }],
    ["lingerTimeout", "Linger timeout", INHERITED_TIMEOUT, "linger-timeout", {
      placeholder: `${timeoutText(defaults.lingerTimeout)} (site)`,
      hint: "The same for an application session that is disconnected or has no application open."
    }],
    ["oneSessionPerUser", "One session per user", FLAG, "one-session-per-user"],
    ["userSessionLimit", "Sessions per user", LIMIT, "user-session-limit", { when, placeholder: "No limit" }],
    ["sessionSharing", "A user's applications share a session", FLAG, "session-sharing", { when }]
  ];
}

/**
 * Warns of timeouts that become shorter.
 * @param {Timeouts} before
 * @param {Timeouts} after
 * @param {Timeouts} inherited
 */
export function timeoutConsequences(before, after, inherited) {
  const shortened = (/** @type {keyof Timeouts} */ field) => {
    const [old, next] = [before, after].map((own) => (own[field] ?? inherited[field]) || Infinity);
    return next < old && timeoutText(next);
  };
  const [disconnected, linger] = [shortened("disconnectedTimeout"), shortened("lingerTimeout")];
  return [
    disconnected && `Sessions that are disconnected for ${disconnected} will be logged off, existing ones too. `
      + "Unsaved work in them is lost.",
    linger && `Application sessions that are unused for ${linger} will be logged off, existing ones too.`
  ];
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
    ...timeoutConsequences(before, after, defaults),
    after.method !== before.method && "The method applies to new sessions. Existing ones stay on their hosts.",
    seats(after) < seats(before) && "A host with more sessions than seats keeps them, and gets no new ones.",
    after.minOpenHosts > before.minOpenHosts && after.minOpenHosts >= before.openHostCount
      && `The pool has ${many(before.openHostCount, "open host")}, so draining one will have to ignore the minimum.`
  ];
}
