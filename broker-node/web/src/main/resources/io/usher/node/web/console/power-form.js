// The change of a pool's power settings. See dialog.js.
import { ask } from "./api.js";
import { Objection } from "./dialog.js";
import { secondsOf, timeoutText } from "./pool-form.js";
import { option, optional } from "./shell.js";
import { id, many } from "./words.js";

/**
 * @typedef {object} Settings Times are in seconds.
 * @property {boolean} autoPower
 * @property {number} minRunningHosts
 * @property {number} spareSeats
 * @property {number} stopDelay
 * @property {{ window: string, hosts: number }[]} scheduledMinimums
 * @property {string[]} holidays
 * @property {string} timeZone
 * @property {number} startTimeout
 * @property {boolean} resetAfterLogOff
 * @property {boolean} stopAgentless
 */
/** @typedef {Settings & { name: string, etag: string }} Pool */
/** @typedef {{ [F in keyof Settings]: Settings[F] extends boolean ? boolean : string }} Values */

/** @type {[keyof Settings, (settings: Settings) => string | string[]][]} The options of 'usher pool update'. */
const OPTIONS = [
  ["autoPower", (pool) => option("auto-power", pool.autoPower)],
  ["minRunningHosts", (pool) => option("min-running-hosts", pool.minRunningHosts)],
  ["spareSeats", (pool) => option("spare-seats", pool.spareSeats)],
  ["stopDelay", (pool) => option("stop-delay", timeText(pool.stopDelay))],
  ["scheduledMinimums", ({ scheduledMinimums: all }) => all.length === 0
    ? "--no-scheduled-minimums" : all.map(({ window, hosts }) => option("scheduled-minimum", `${window}=${hosts}`))],
  ["holidays", ({ holidays }) => holidays.length === 0 ? "--no-holidays" : option("holiday", holidays.join(","))],
  ["timeZone", (pool) => option("time-zone", pool.timeZone)],
  ["startTimeout", (pool) => option("start-timeout", timeText(pool.startTimeout))],
  ["resetAfterLogOff", (pool) => option("reset-after-log-off", pool.resetAfterLogOff)],
  ["stopAgentless", (pool) => option("stop-agentless", pool.stopAgentless)]
];

/** @param {Pool} pool */
export function editPower(pool) {
  const { name, etag } = pool;
  const changed = (/** @type {Settings} */ wanted) =>
    OPTIONS.filter(([field]) => JSON.stringify(wanted[field]) !== JSON.stringify(pool[field]));
  return {
    title: `Power settings of pool ${id(name)}`, verb: "Save", method: "PoolService/UpdatePool", done: "Saved.",
    about: "Applies to hosts that have a machine. A host with a session is never stopped.",
    fields: [...scalingFields(pool), ...machineFields(pool)],
    request: (/** @type {Values} */ values) => {
      const wanted = settingsOf(values, pool);
      const fields = changed(wanted).map(([field]) => field);
      if (fields.length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      const json = { ...wanted, stopDelay: `${wanted.stopDelay}s`, startTimeout: `${wanted.startTimeout}s` };
      const changes = Object.fromEntries(fields.map((field) => [field, json[field]]));
      return { pool: { name, etag, ...changes }, updateMask: fields.join(",") };
    },
    command: (/** @type {Values} */ values) => {
      const wanted = settingsOf(values, pool);
      const options = changed(wanted).flatMap(([, text]) => text(wanted));
      return ["pool", "update", id(name), ...options, optional("etag", etag)];
    },
    verdict: (/** @type {{ pool: Settings }} */ answer) => consequences(pool, answer.pool),
    warnings: async (/** @type {Values} */ values) =>
      values.resetAfterLogOff && !pool.resetAfterLogOff ? personalDesktops(name) : []
  };
}

/**
 * The settings in a few words.
 * @param {Settings} pool
 */
export function powerSummary({ autoPower, minRunningHosts, spareSeats, scheduledMinimums, resetAfterLogOff }) {
  const automatic = [
    "automatic", minRunningHosts > 0 && `at least ${many(minRunningHosts, "host")}`,
    spareSeats > 0 && many(spareSeats, "spare seat"), scheduledMinimums.length > 0 && "scheduled"
  ];
  return [...autoPower ? automatic : ["manual"], resetAfterLogOff && "reset after log-off"].filter(Boolean).join(", ");
}

/** @param {Pool} pool */
function scalingFields(pool) {
  const when = (/** @type {Values} */ values) => values.autoPower;
  return [
    { name: "autoPower", label: "Start and stop hosts with demand", kind: "flag", value: pool.autoPower },
    { name: "minRunningHosts", label: "Hosts that always run", kind: "number", value: `${pool.minRunningHosts}`, when },
    {
      name: "spareSeats", label: "Spare seats", kind: "number", value: `${pool.spareSeats}`, when,
      hint: "Free seats that are kept ready, so that users need not wait for a start."
    },
    {
      name: "stopDelay", label: "Stop delay", value: timeText(pool.stopDelay), when,
      hint: "How long a host keeps running after it was last needed, such as 15m or 2h."
    },
    {
      name: "scheduledMinimums", label: "Scheduled minimums", kind: "lines", isOptional: true, when,
      value: pool.scheduledMinimums.map(({ window, hosts }) => `${window} = ${hosts}`).join("\n"),
      hint: "Hosts that run at certain times. One per line, such as “mon-fri 07:30-18:00 = 4”."
    },
    {
      name: "holidays", label: "Holidays", kind: "lines", isOptional: true, when, value: pool.holidays.join(", "),
      hint: "Days without scheduled minimums, such as “2027-01-01, 2027-12-24”."
    },
    {
      name: "timeZone", label: "Time zone", isOptional: true, when, value: pool.timeZone, longest: 64,
      hint: "Such as Europe/Berlin. Empty for UTC."
    }
  ];
}

/** @param {Pool} pool */
function machineFields(pool) {
  return [
    {
      name: "startTimeout", label: "Start timeout", value: timeText(pool.startTimeout),
      hint: "A host that is not up after this time has failed to start."
    },
    {
      name: "resetAfterLogOff", label: "Reset each host to its snapshot after log-off", kind: "flag",
      value: pool.resetAfterLogOff
    },
    { name: "stopAgentless", label: "Stop and reset agentless hosts too", kind: "flag", value: pool.stopAgentless }
  ];
}

/**
 * @param {Values} values
 * @param {Pool} pool has the values of the fields that are hidden
 * @returns {Settings}
 */
function settingsOf(values, pool) {
  const { autoPower, resetAfterLogOff, stopAgentless } = values;
  const scaling = autoPower && {
    minRunningHosts: Number(values.minRunningHosts),
    spareSeats: Number(values.spareSeats),
    stopDelay: timeOf(values.stopDelay),
    scheduledMinimums: values.scheduledMinimums.split("\n").filter((line) => line.trim()).map(minimumOf),
    holidays: values.holidays.split(/[\s,;]+/).filter(Boolean),
    timeZone: values.timeZone
  };
  return { ...pool, ...scaling, autoPower, resetAfterLogOff, stopAgentless, startTimeout: timeOf(values.startTimeout) };
}

/** @param {string} line */
function minimumOf(line) {
  const [, window, hosts] = /^([^=]+)=\s*(\d{1,9})\s*$/.exec(line) ?? [];
  if (!hosts) {
    throw new Objection(`“${line}” is not a scheduled minimum; enter one such as mon-fri 07:30-18:00 = 4`);
  }
  const spelled = window.toLowerCase().replace(/\s+/g, " ").replace(/ ?([,-]) ?/g, "$1").replace(/\b\d:/g, "0$&");
  return { window: spelled.trim(), hosts: Number(hosts) };
}

/** @param {number} seconds */
function timeText(seconds) {
  return seconds === 0 ? "0s" : timeoutText(seconds);
}

/** @param {string} text */
function timeOf(text) {
  if (!/^\d{1,7} ?[dhms]$/.test(text)) {
    throw new Objection(`“${text}” is not a duration; enter one such as 90s, 15m or 2h`);
  }
  return Number.parseInt(text, 10) === 0 ? 0 : secondsOf(text.replace(/^0+/, "")) ?? 0;
}

/**
 * @param {Settings} before
 * @param {Settings} after
 */
function consequences(before, after) {
  const switchedOn = (/** @type {keyof Settings} */ field) => after[field] && !before[field];
  return [
    switchedOn("autoPower") && `Hosts that are not needed for ${timeText(after.stopDelay)} will be stopped. `
      + "New sessions go to the hosts that keep running.",
    before.autoPower && !after.autoPower && "Hosts that are off stay off until you start them.",
    switchedOn("resetAfterLogOff") && "Each host will take one session at a time. Empty hosts are reset at once: "
      + "all changes on them are lost, including users' files.",
    switchedOn("stopAgentless") && "Usher does not see users who connect to an agentless host directly. "
      + "Their sessions end when it is stopped."
  ];
}

/**
 * Names the hosts whose owners would lose their files in a reset.
 * @param {string} pool
 */
async function personalDesktops(pool) {
  const { bindings, nextPageToken } = await ask("BindingService/ListBindings", { pool, pageSize: 10 });
  const hosts = bindings.map((/** @type {{ host: string }} */ { host }) => id(host)).join(", ");
  return hosts ? [`This erases the personal desktops on ${hosts}${nextPageToken ? " and more" : ""}.`] : [];
}
