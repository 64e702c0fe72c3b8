// Changes of schedules. See dialog.js.
import { idField } from "./fields.js";
import { option, optional } from "./shell.js";
import { dayAndTime, id, plain, sentence } from "./words.js";
import { ZONE } from "./zone.js";

// Minutes: users are warned this long before, and have this long to be logged off before a restart.
const WARNING = 15;
const LOGGING_OFF = 5;

const DAYS = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

// The last field of a cron expression; "once" has none.
export const REPEATS = [
  ["once", "Once"], ["*", "Every day"],
  ...DAYS.map((day, number) => [`${number}`, `Every ${day}`]),
  ...DAYS.map((day, number) => [`${number}#1`, `First ${day} of the month`])
];

const WORK = [["drain", "Drain only"], ["log-off", "Log off all users"], ["restart", "Log off all users and restart"]];

export const BATCH_FIELD = {
  name: "batch", label: "Hosts at a time", kind: "number", least: 1, isOptional: true,
  hint: "Up to 100. Each batch runs all steps, and the next starts when it is back. Empty for the whole pool at once."
};

export function plan(pools) {
  const timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const isOnce = ({ repeat }) => repeat === "once";
  const hasMinimum = ({ pool }) => pools.some(({ name, minOpenHosts }) => name === pool && minOpenHosts > 0);
  const start = (values) => isOnce(values) ? new Date(values.moment).toISOString().replace(".000", "") : cron(values);
  return {
    title: "Schedule maintenance", verb: "Create", method: "ScheduleService/CreateSchedule", done: "Schedule created.",
    about: `Hosts are drained ${WARNING} minutes before the start. Time zone: ${timeZone}.`,
    fields: [
      idField("patch-night"),
      { name: "pool", label: "Pool", kind: "choice", choices: pools.map(({ name }) => [name, id(name)]) },
      { name: "repeat", label: "Repeat", kind: "choice", choices: REPEATS },
      { name: "moment", label: "Start", kind: "datetime-local", when: isOnce },
      { name: "time", label: "Time of day", kind: "time", value: "02:00", when: (values) => !isOnce(values) },
      { name: "work", label: "Action", kind: "choice", choices: WORK },
      { name: "minutes", label: "Duration (minutes)", kind: "number", value: "60", least: LOGGING_OFF + 1 },
      BATCH_FIELD,
      { name: "text", label: `Message to users (${WARNING} minutes before)`, longest: 1000, isOptional: true },
      { name: "below", label: "Ignore the pool's minimum of open hosts", kind: "flag", when: hasMinimum }
    ],
    request: (values) => ({
      scheduleId: values.id,
      schedule: {
        pool: values.pool, timeZone, [isOnce(values) ? "startTime" : "recurrence"]: start(values),
        allowBelowMinimum: values.below && hasMinimum(values), batchSize: Number(values.batch),
        steps: steps(values).map(([minutes, action, text]) => ({ offset: `${minutes * 60}s`, action, text }))
      }
    }),
    command: (values) => [
      "schedule", "create", values.id, option("pool", id(values.pool)),
      option(isOnce(values) ? "at" : "cron", start(values)), option("time-zone", timeZone),
      values.below && hasMinimum(values) && "--allow-below-minimum",
      optional("batch-size", values.batch && Number(values.batch)),
      steps(values).map(([minutes, action, text]) =>
        option("step", `${minutes}m=${plain(action, "ACTION_")}${text ? `:${text}` : ""}`))
    ],
    verdict: outlook
  };
}

export function outlook({ schedule: { nextStartTimes, warnings } }) {
  return [
    nextStartTimes.length > 0
      ? `Next runs (${ZONE}): ${nextStartTimes.map(dayAndTime).join("; ")}.` : "No upcoming runs.",
    ...warnings.map(sentence)
  ];
}

export function cron({ time, repeat }) {
  const [hour, minute] = time.split(":").map(Number);
  return `${minute} ${hour} * * ${repeat}`;
}

// Minutes after the start, action, text.
function steps({ work, minutes, text }) {
  return [
    [-WARNING, "ACTION_DRAIN"],
    text && [-WARNING, "ACTION_MESSAGE", text],
    work !== "drain" && [0, "ACTION_LOG_OFF"],
    work === "restart" && [LOGGING_OFF, "ACTION_REBOOT"],
    [Number(minutes), "ACTION_ENABLE"]
  ].filter(Boolean);
}

export function dropSchedule({ name }) {
  return {
    title: `Remove schedule ${id(name)}`, verb: "Remove", method: "ScheduleService/DeleteSchedule", isGrave: true,
    request: () => ({ name }),
    command: () => ["schedule", "delete", id(name), "--yes"]
  };
}

// When a schedule starts: in words where the form could have made it, else as its cron expression.
export function repetition({ recurrence, timeZone }) {
  if (!recurrence) {
    return "Once";
  }
  const { text, time } = choiceOf(recurrence) ?? {};
  return `${text ? `${text} at ${time}` : recurrence}, ${timeZone || "UTC"}`;
}

// The values of the form that make this cron expression; null if none do.
export function choiceOf(recurrence) {
  const [, minute, hour, repeat] = /^(\d+) (\d+) \* \* (\S+)$/.exec(recurrence) ?? [];
  const text = new Map(REPEATS).get(repeat);
  return text ? { repeat, text, time: `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}` } : null;
}
