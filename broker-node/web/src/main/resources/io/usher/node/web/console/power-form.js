// The change of a pool's power settings. See dialog.js and form.js.
import { declared } from "./declared.js";
import { Objection } from "./dialog.js";
import { update } from "./form.js";
import { durationText, linesOf } from "./kinds.js";
import { option } from "./shell.js";
import { templateCheck } from "./template-check.js";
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
 * @property {boolean} disposableHomes
 * @property {boolean} stopAgentless
 * @property {string} template
 * @property {number} maxMachines
 */
/** @typedef {Settings & { name: string, etag: string }} Pool */

/** @type {import("./kinds.js").Kind<Settings["scheduledMinimums"]>} */
const MINIMUMS = {
  control: { kind: "lines", isOptional: true },
  show: (all) => all.map(({ window, hosts }) => `${window} = ${hosts}`).join("\n"),
  parse: (text) => linesOf(text).map(minimumOf),
  options: (flag, all) =>
    all.length > 0 ? all.map(({ window, hosts }) => option(flag, `${window}=${hosts}`)) : "--no-scheduled-minimums"
};

const when = (/** @type {Settings} */ values) => values.autoPower || values.template !== "";

export const POWER_SETTINGS = declared("Pool", {
  template: { hint: "To create hosts from a sealed machine: DRIVER:ID, such as kvm1:debian-xfce." },
  maxMachines: { when: (values) => values.template !== "" },
  autoPower: { when: (values) => values.template === "" }, minRunningHosts: { when },
  spareSeats: { when, hint: "Free seats that are kept ready, so that users need not wait for a start." },
  stopDelay: { when, hint: "How long a host keeps running after it was last needed, such as 15m or 2h." },
  scheduledMinimums:
    { as: MINIMUMS, when, hint: "Hosts that run at certain times. One per line, such as “mon-fri 07:30-18:00 = 4”." },
  holidays: {
    when, kind: "lines",
    hint: "Days without scheduled minimums: a date (2027-05-06), a yearly date (12-25), or a range (12-24..01-01)."
  },
  timeZone: { when, placeholder: "UTC", hint: "Such as Europe/Berlin." },
  startTimeout: { hint: "A host that is not up after this time has failed to start." },
  resetAfterLogOff: {},
  disposableHomes: { hint: "Lets the pool delete or reset machines with users' files on them. Users are told." },
  stopAgentless: {}
});

/** @param {Pool} pool */
export function editPower(pool) {
  const { name } = pool;
  const change = update("pool", pool, ["pool", "update", id(name)], POWER_SETTINGS);
  const check = templateCheck(pool);
  return {
    title: `Power settings of pool ${id(name)}`, method: "PoolService/UpdatePool",
    about: "Applies to hosts that have a machine. A host with a session is never stopped.",
    ...change, fields: change.fields.flatMap((field) => field.name === "template" ? [field, check.field] : field),
    verdict: async (/** @type {{ pool: Settings }} */ answer, /** @type {{ skipCheck: boolean }} */ { skipCheck }) => {
      await check.require(answer.pool.template, skipCheck);
      return consequences(pool, answer.pool);
    }
  };
}

/**
 * The settings in a few words.
 * @param {Settings} pool
 */
export function powerSummary(pool) {
  const { autoPower, template, minRunningHosts, spareSeats, scheduledMinimums, resetAfterLogOff } = pool;
  const automatic = [
    template ? "from a template" : "automatic", minRunningHosts > 0 && `at least ${many(minRunningHosts, "host")}`,
    spareSeats > 0 && many(spareSeats, "spare seat"), scheduledMinimums.length > 0 && "scheduled"
  ];
  return [...autoPower || template ? automatic : ["manual"], resetAfterLogOff && "reset after log-off"]
    .filter(Boolean).join(", ");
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

/**
 * @param {Settings} before
 * @param {Settings} after
 */
function consequences(before, after) {
  const switchedOn = (/** @type {keyof Settings} */ field) => after[field] && !before[field];
  return [
    after.template !== before.template && after.template && "One trial clone is created first.",
    switchedOn("autoPower") && `Hosts that are not needed for ${durationText(after.stopDelay)} will be stopped. `
      + "New sessions go to the hosts that keep running.",
    before.autoPower && !after.autoPower && "Hosts that are off stay off until you start them.",
    switchedOn("resetAfterLogOff") && "Each host will take one session at a time.",
    switchedOn("stopAgentless") && "Usher does not see users who connect to an agentless host directly. "
      + "Their sessions end when it is stopped."
  ];
}
