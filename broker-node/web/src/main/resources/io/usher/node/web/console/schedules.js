// The planned maintenance of pools.
import { link } from "./address.js";
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { element, heading, remark, state, table } from "./dom.js";
import { dropSchedule, plan, repetition } from "./plan.js";
import { editSchedule } from "./schedule-form.js";
import { dayAndTime, id, many, sentence, span, word } from "./words.js";
import { ZONE } from "./zone.js";

const COLUMNS = [
  { head: "Schedule", cell: ({ name }) => id(name) },
  { head: "Pool", cell: hosts },
  { head: "When", cell: repetition },
  { head: "Steps", kind: "time", cell: ({ steps }) => element("ul", { class: "findings" }, steps.map(step)) },
  { head: `Next run (${ZONE})`, kind: "wrapped", cell: progress }
];

export function read() {
  return ask("ScheduleService/ListSchedules", { pageSize: 1000 });
}

export function show({ schedules, nextPageToken }, { pools }) {
  const buttons = offers("ScheduleService/DeleteSchedule", (schedule) => [
    !isUnderWay(schedule) && offer("Edit", editSchedule(schedule, pools)), offer("Remove", dropSchedule(schedule))
  ]);
  return [
    heading("Schedules", pools.length > 0 && offer("Schedule maintenance", plan(pools), "primary")),
    element("div", { class: "card" },
      schedules.length > 0
        ? table("Schedules", [...COLUMNS, buttons], schedules, ({ name }) => name)
        : remark("No schedules yet. A schedule drains a pool, warns its users and enables the pool again afterwards."),
      nextPageToken && remark("Showing the first 1,000."))
  ];
}

function hosts({ pool, batchSize }) {
  return [
    element("a", { href: link({ pool: id(pool) }) }, id(pool)),
    batchSize > 0 && element("small", null, `${batchSize} at a time`)
  ];
}

function step({ offset, action }) {
  const time = offset ? `${span(Math.abs(offset))} ${offset < 0 ? "before" : "after"}` : "at the start";
  return element("li", null, word("Schedule.Action", action), " ", element("span", { class: "remark" }, time));
}

function isUnderWay({ latestStartTime, givenUp, stepsDone, steps, batchNumber }) {
  return Boolean(latestStartTime) && !givenUp && (stepsDone < steps.length || batchNumber > 0);
}

function progress(schedule) {
  const { latestStartTime, givenUp, stepsDone, steps, batchNumber, batchHosts, warnings } = schedule;
  const [next] = schedule.nextStartTimes;
  const stage = stepsDone < steps.length ? `${stepsDone} of ${many(steps.length, "step")} done` : "waiting for its hosts";
  const batch = batchNumber > 0 && element("div", null, `Batch ${batchNumber}: ${batchHosts.map(id).join(", ")}`);
  return [
    isUnderWay(schedule) && [state("warning", `in progress, ${stage}`), batch],
    givenUp && state("bad", `abandoned the run of ${dayAndTime(latestStartTime)}`),
    (next || !isUnderWay(schedule)) && element("div", null, next ? dayAndTime(next) : "never"),
    warnings.map((text) => element("p", null, state("warning", sentence(text))))
  ];
}
