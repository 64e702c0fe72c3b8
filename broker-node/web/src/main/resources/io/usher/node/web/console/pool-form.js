// The change of a pool's settings. See dialog.js.
import { Objection } from "./dialog.js";
import { option, optional } from "./shell.js";
import { WORDS, count, id, many, word } from "./words.js";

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
/** @typedef {{ [F in keyof Settings]: Settings[F] extends boolean ? boolean : string }} Values */

/** @type {Record<string, number>} */
const UNITS = { d: 86400, h: 3600, m: 60, s: 1 };

/** @type {[keyof Settings, (settings: Settings) => string][]} The option of 'usher pool update' for each setting. */
const OPTIONS = [
  ["description", (pool) => option("description", pool.description)],
  ["method", (pool) => option("method", word("BalancingMethod", pool.method))],
  ["maxSessionsPerHost", (pool) => option("max-sessions-per-host", pool.maxSessionsPerHost || "inherit")],
  ["minOpenHosts", (pool) => option("min-open-hosts", pool.minOpenHosts)],
  ["idleTimeout", (pool) => option("idle-timeout", timeoutText(pool.idleTimeout ?? 0))],
  ["disconnectedTimeout", (pool) => option("disconnected-timeout", timeoutText(pool.disconnectedTimeout) || "inherit")],
  ["lingerTimeout", (pool) => option("linger-timeout", timeoutText(pool.lingerTimeout) || "inherit")],
  ["oneSessionPerUser", (pool) => option("one-session-per-user", pool.oneSessionPerUser)],
  ["userSessionLimit", (pool) => option("user-session-limit", pool.userSessionLimit)],
  ["sessionSharing", (pool) => option("session-sharing", pool.sessionSharing)]
];

/**
 * @param {Pool} pool
 * @param {Defaults} defaults the site's values
 */
export function editPool(pool, defaults) {
  const { name, etag } = pool;
  const changed = (/** @type {Settings} */ wanted) => OPTIONS.filter(([field]) => wanted[field] !== pool[field]);
  return {
    title: `Edit pool ${id(name)}`, verb: "Save", method: "PoolService/UpdatePool", done: "Saved.",
    fields: [...placementFields(pool, defaults), ...sessionFields(pool, defaults)],
    request: (/** @type {Values} */ values) => {
      const wanted = settingsOf(values, pool);
      const fields = changed(wanted).map(([field]) => field);
      if (fields.length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      const json = {
        ...wanted, idleTimeout: duration(wanted.idleTimeout),
        disconnectedTimeout: duration(wanted.disconnectedTimeout), lingerTimeout: duration(wanted.lingerTimeout)
      };
      const changes = Object.fromEntries(fields.map((field) => [field, json[field]]));
      return { pool: { name, etag, ...changes }, updateMask: fields.join(",") };
    },
    command: (/** @type {Values} */ values) => {
      const wanted = settingsOf(values, pool);
      return ["pool", "update", id(name), ...changed(wanted).map(([, text]) => text(wanted)), optional("etag", etag)];
    },
    verdict: (/** @type {{ pool: Settings }} */ answer) => consequences(pool, answer.pool, defaults)
  };
}

/**
 * A timeout as the command line takes it; empty for the site's.
 * @param {number | null} seconds
 */
export function timeoutText(seconds) {
  if (!seconds) {
    return seconds === 0 ? "never" : "";
  }
  const [unit, size] = Object.entries(UNITS).find(([, whole]) => seconds % whole === 0) ?? ["s", 1];
  return `${seconds / size}${unit}`;
}

/**
 * @param {Pool} pool
 * @param {Defaults} defaults
 */
function placementFields(pool, defaults) {
  return [
    { name: "description", label: "Description", value: pool.description, longest: 512, isOptional: true },
    {
      name: "method", label: "Load-balancing method", kind: "choice", value: pool.method,
      choices: Object.entries(WORDS.BalancingMethod).filter(([, text]) => text)
    },
    {
      name: "maxSessionsPerHost", label: "Seats per host", kind: "number", least: 1, isOptional: true,
      value: `${pool.maxSessionsPerHost || ""}`, hint: `Empty for the site's ${count(defaults.maxSessionsPerHost)}.`
    },
    {
      name: "minOpenHosts", label: "Minimum of open hosts", kind: "number", value: `${pool.minOpenHosts}`,
      hint: "Draining leaves this many open."
    }
  ];
}

/**
 * @param {Pool} pool
 * @param {Defaults} defaults
 */
function sessionFields(pool, defaults) {
  const allowsSeveral = (/** @type {Values} */ values) => !values.oneSessionPerUser;
  return [
    {
      name: "idleTimeout", label: "Idle timeout", isOptional: true, value: timeoutText(pool.idleTimeout),
      hint: "Warns a user who gives no input, and disconnects them after this time, such as 30m. Empty for never."
    },
    {
      name: "disconnectedTimeout", label: "Disconnected timeout", isOptional: true,
      value: timeoutText(pool.disconnectedTimeout),
      hint: "Logs off a disconnected session after this time, such as 90m, 8h, 2d or never. "
        + `Empty for the site's value (${timeoutText(defaults.disconnectedTimeout)}).`
    },
    {
      name: "lingerTimeout", label: "Linger timeout", isOptional: true, value: timeoutText(pool.lingerTimeout),
      hint: "The same for an application session that is disconnected or has no application open. "
        + `Empty for the site's value (${timeoutText(defaults.lingerTimeout)}).`
    },
    { name: "oneSessionPerUser", label: "One session per user", kind: "flag", value: pool.oneSessionPerUser },
    {
      name: "userSessionLimit", label: "Sessions per user", kind: "number", least: 1, isOptional: true,
      value: `${pool.userSessionLimit || ""}`, hint: "Empty for no limit in this pool.", when: allowsSeveral
    },
    {
      name: "sessionSharing", label: "A user's applications share a session", kind: "flag",
      value: pool.sessionSharing, when: allowsSeveral
    }
  ];
}

/**
 * @param {Values} values
 * @param {Pool} pool has the values of the fields that are hidden
 * @returns {Settings}
 */
function settingsOf(values, pool) {
  const several = values.oneSessionPerUser ? pool : values;
  return {
    ...values,
    maxSessionsPerHost: Number(values.maxSessionsPerHost),
    minOpenHosts: Number(values.minOpenHosts),
    idleTimeout: secondsOf(values.idleTimeout) || null,
    disconnectedTimeout: secondsOf(values.disconnectedTimeout),
    lingerTimeout: secondsOf(values.lingerTimeout),
    userSessionLimit: Number(several.userSessionLimit),
    sessionSharing: several.sessionSharing
  };
}

/** @param {string} text */
export function secondsOf(text) {
  if (text === "" || text === "never") {
    return text === "" ? null : 0;
  }
  const [, amount, unit] = /^([1-9]\d{0,6}) ?([dhms])$/.exec(text) ?? [];
  if (!unit) {
    throw new Objection(`“${text}” is not a timeout; enter one such as 90m, 8h, 2d or never`);
  }
  return Number(amount) * UNITS[unit];
}

/** @param {number | null} seconds */
function duration(seconds) {
  return seconds === null ? undefined : `${seconds}s`;
}

/**
 * @param {Pool} before
 * @param {Settings} after
 * @param {Defaults} defaults
 */
function consequences(before, after, defaults) {
  const seats = (/** @type {Settings} */ pool) => pool.maxSessionsPerHost || defaults.maxSessionsPerHost;
  /** @param {"disconnectedTimeout" | "lingerTimeout"} field */
  const shortened = (field) => {
    const [old, next] = [before, after].map((pool) => (pool[field] ?? defaults[field]) || Infinity);
    return next < old && timeoutText(next);
  };
  const [disconnected, linger] = [shortened("disconnectedTimeout"), shortened("lingerTimeout")];
  return [
    after.idleTimeout !== null && before.idleTimeout === null
      && "A browser that is still signed in can reconnect with a click, so also set an idle timeout for sign-ins.",
    disconnected && `Sessions that are disconnected for ${disconnected} will be logged off, existing ones too. `
      + "Unsaved work in them is lost.",
    linger && `Application sessions that are unused for ${linger} will be logged off, existing ones too.`,
    after.method !== before.method && "The method applies to new sessions. Existing ones stay on their hosts.",
    seats(after) < seats(before) && "A host with more sessions than seats keeps them, and gets no new ones.",
    after.minOpenHosts > before.minOpenHosts && after.minOpenHosts >= before.openHostCount
      && `The pool has ${many(before.openHostCount, "open host")}, so draining one will have to ignore the minimum.`
  ];
}
