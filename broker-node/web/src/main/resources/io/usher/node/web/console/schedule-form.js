// The form that edits a schedule. See dialog.js.
import { Objection } from "./dialog.js";
import { durationText, linesOf, secondsOf } from "./kinds.js";
import { BATCH_FIELD, REPEATS, choiceOf, cron, outlook } from "./plan.js";
import { option, optional } from "./shell.js";
import { id, plain } from "./words.js";

/**
 * @typedef {{ offset: number | null, action: string, title?: string, text: string }} Step
 * @typedef {{ name: string, etag: string, pool: string, startTime: number | null, recurrence: string,
 *   timeZone: string, steps: Step[], batchSize: number, allowBelowMinimum: boolean }} Schedule
 * @typedef {{ pool: string, repeat: string, moment: string, time: string, cron: string, zone: string, steps: string,
 *   batch: string, below: boolean }} Values
 * @typedef {{ fields: Record<string, unknown>, words: string[] }} Edit what the request and the command get
 */

const ACTIONS = ["message", "drain", "drain-until-restart", "disable", "log-off", "reset", "reboot", "enable"];


/**
 * @param {Schedule} schedule
 * @param {{ name: string }[]} pools
 */
export function editSchedule(schedule, pools) {
  const { name, etag } = schedule;
  const before = valuesOf(schedule);
  return {
    title: `Edit schedule ${id(name)}`, verb: "Save", method: "ScheduleService/UpdateSchedule", done: "Saved.",
    fields: fieldsOf(before, pools),
    request: (/** @type {Values} */ values) => {
      const fields = Object.assign({}, ...edits(before, values).map((edit) => edit.fields));
      if (Object.keys(fields).length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      return { schedule: { name, etag, ...fields }, updateMask: Object.keys(fields).join(",") };
    },
    command: (/** @type {Values} */ values) =>
      ["schedule", "update", id(name), edits(before, values).flatMap(({ words }) => words), optional("etag", etag)],
    verdict: outlook,
    warnings: (/** @type {Values} */ values) =>
      values.steps !== before.steps && schedule.steps.some(({ title }) => title)
        ? ["Changing the steps here removes the titles of their messages. A settings file can keep them."]
        : []
  };
}

/**
 * @param {Schedule} schedule
 * @returns {Values}
 */
function valuesOf({ pool, startTime, recurrence, timeZone, steps, batchSize, allowBelowMinimum }) {
  const { repeat, time } = choiceOf(recurrence) ?? { repeat: recurrence ? "cron" : "once", time: "02:00" };
  return {
    pool, repeat, time, moment: startTime ? localTime(startTime) : "", cron: recurrence, zone: timeZone || "UTC",
    steps: steps.map(lineOf).join("\n"), batch: batchSize ? `${batchSize}` : "", below: allowBelowMinimum
  };
}

/**
 * @param {Values} values
 * @param {{ name: string }[]} pools
 */
function fieldsOf(values, pools) {
  const only = (/** @type {string} */ wanted) => (/** @type {Values} */ { repeat }) => repeat === wanted;
  const recurs = (/** @type {Values} */ { repeat }) => repeat !== "once";
  const names = new Set([...pools.map(({ name }) => name), values.pool]);
  return [
    { name: "pool", label: "Pool", kind: "choice", choices: [...names].map((name) => [name, id(name)]) },
    { name: "repeat", label: "Repeat", kind: "choice", choices: [...REPEATS, ["cron", "By a cron expression"]] },
    { name: "moment", label: "Start", kind: "datetime-local", hint: "In your time zone.", when: only("once") },
    {
      name: "time", label: "Time of day", kind: "time",
      when: (/** @type {Values} */ chosen) => recurs(chosen) && chosen.repeat !== "cron"
    },
    { name: "cron", label: "Cron expression", hint: "Such as “30 22 * * 1-5”.", when: only("cron") },
    { name: "zone", label: "Time zone", hint: "Such as “Europe/Berlin”.", when: recurs },
    {
      name: "steps", label: "Steps", kind: "lines", rows: 5,
      hint: `One on each line, such as “30m=log-off” or “-10m=message:We close soon.” Actions: ${ACTIONS.join(", ")}.`
    },
    BATCH_FIELD,
    { name: "below", label: "Ignore the pool's minimum of open hosts", kind: "flag" }
  ].map((field) => ({ ...field, value: values[/** @type {keyof Values} */ (field.name)] }));
}

/**
 * Only what was changed is sent, so that the rest stays as it is, even where the form cannot express it.
 * @param {Values} before
 * @param {Values} after
 * @returns {Edit[]}
 */
function edits(before, after) {
  const [start, batchSize, steps] = [startOf(after), Number(after.batch), stepsOf(after.steps)];
  const json = steps.map((step) => ({ ...step, offset: `${step.offset}s` }));
  /** @type {[boolean, Edit["fields"], string[]][]} */
  const all = [
    [after.pool !== before.pool, { pool: after.pool }, [option("pool", id(after.pool))]],
    [start.words[0] !== startOf(before).words[0], start.fields, start.words],
    [after.repeat !== "once" && after.zone !== before.zone, { timeZone: after.zone },
      [option("time-zone", after.zone)]],
    [after.steps !== before.steps, { steps: json }, steps.map((step) => option("step", lineOf(step)))],
    [batchSize !== Number(before.batch), { batchSize }, [option("batch-size", batchSize)]],
    [after.below !== before.below, { allowBelowMinimum: after.below }, [option("allow-below-minimum", after.below)]]
  ];
  return all.filter(([isChanged]) => isChanged).map(([, fields, words]) => ({ fields, words }));
}

/**
 * @param {Values} values
 * @returns {Edit}
 */
function startOf(values) {
  if (values.repeat === "once") {
    const startTime = new Date(values.moment).toISOString().replace(".000", "");
    return { fields: { recurrence: "", startTime }, words: [option("at", startTime)] };
  }
  const recurrence = values.repeat === "cron" ? values.cron : cron(values);
  return { fields: { recurrence, startTime: undefined }, words: [option("cron", recurrence)] };
}

/**
 * As a field of the type datetime-local takes it.
 * @param {number} milliseconds
 */
function localTime(milliseconds) {
  const shifted = new Date(milliseconds - new Date(milliseconds).getTimezoneOffset() * 60000);
  return shifted.toISOString().replace(/:\d\d\.\d+Z$/, "");
}

/**
 * A step as the option --step takes it.
 * @param {Step} step
 */
function lineOf({ offset, action, text }) {
  const time = `${Number(offset) < 0 ? "-" : ""}${durationText(Math.abs(Number(offset)))}`;
  return `${time}=${plain(action, "ACTION_")}${text ? `:${text}` : ""}`;
}

/**
 * @param {string} lines
 * @returns {Step[]} in order of time
 */
function stepsOf(lines) {
  return linesOf(lines).map((line) => {
    const [, sign, time = "", action = "", text = ""] = /^(-?)([^=]+)= *([a-z-]+)(?::(.+))?$/.exec(line) ?? [];
    if (!ACTIONS.includes(action) || (action === "message") !== Boolean(text)) {
      throw new Objection(`“Steps”: “${line}” is not a step: write a time in h, m or s, “=” and an action; `
        + "after “message” also a colon and the text");
    }
    const offset = (sign ? -1 : 1) * secondsOf(time.trim(), "a time for “Steps”; enter one such as -10m or 1h30m") || 0;
    return { offset, action: `ACTION_${action.toUpperCase().replaceAll("-", "_")}`, text };
  }).sort((one, other) => one.offset - other.offset);
}
