// Changes of the rules for notifications. See dialog.js.
import { controlIn } from "./controls.js";
import { Objection } from "./dialog.js";
import { idField } from "./fields.js";
import { isSame, parsed } from "./form.js";
import { DURATION, durationText } from "./kinds.js";
import { option, optional } from "./shell.js";
import { WORDS, id, many, plain } from "./words.js";

/** @typedef {{ name?: string, measure: string, pool: string, above: number, holdTime: number | null }} Rule */
/** @typedef {import("./controls.js").Values} Values */

const MEASURES = Object.entries(WORDS["NotificationRule.Measure"]).slice(1);
const HOLD = { name: "holdTime", label: "For", hint: "How long it must last, such as 0s, 90s or 5m." };

/** @type {Record<string, string>} No figure suits the sessions of every site. The other measures count faults. */
const THRESHOLDS = { MEASURE_SEATS: "90", MEASURE_SESSIONS: "" };

/** @type {Rule} */
const NEW = { measure: "MEASURE_SEATS", pool: "", above: 90, holdTime: 300 };

// Gateways belong to no pool.
const hasScope = (/** @type {Values} */ { measure }) => !measure.endsWith("_GATEWAYS");

/**
 * A new rule, or another version of one.
 * @param {{ pools: { name: string }[], rules: Rule[] }} site
 * @param {Rule} rule
 */
export function setRule({ pools, rules }, rule = NEW) {
  const nameOf = (/** @type {Values} */ values) => rule.name ?? `notificationRules/${values.id}`;
  return {
    title: rule.name ? `Edit rule ${id(rule.name)}` : "New rule", verb: "Save", done: "Saved.",
    method: "NotificationService/SetNotificationRule", fields: fieldsOf(rule, pools), attach: followMeasure,
    warnings: (/** @type {Values} */ { measure, above }) => [
      !(measure in THRESHOLDS) && above > 0
        && `It takes ${many(Number(above) + 1, "fault")} to raise this. Alert when above 0 to hear of the first.`
    ],
    request: (/** @type {Values} */ values) => {
      const wanted = ruleOf(values);
      // The call would replace it without a word.
      if (!rule.name && rules.some(({ name }) => name === nameOf(values))) {
        throw new Objection(`rule ${values.id} already exists; edit it or choose another ID`);
      }
      if (rule.name && isSame(Object.values(wanted), [rule.measure, rule.pool, rule.above, rule.holdTime ?? 0])) {
        throw new Objection("no changes yet", "notice");
      }
      return { rule: { name: nameOf(values), ...wanted, holdTime: `${wanted.holdTime}s` } };
    },
    command: (/** @type {Values} */ values) => {
      const { measure, pool, above, holdTime } = ruleOf(values);
      return [
        "notification", "set", id(nameOf(values)), option("when", plain(measure, "MEASURE_")), option("above", above),
        option("for", durationText(holdTime)), optional("pool", id(pool))
      ];
    }
  };
}

/**
 * @param {Rule} rule
 * @param {{ name: string }[]} pools
 */
function fieldsOf(rule, pools) {
  // The list of pools may be cut off.
  const names = new Set([...pools.map(({ name }) => name), rule.pool].filter(Boolean));
  return [
    !rule.name && idField("nearly-full"),
    { name: "measure", label: "Notify about", kind: "choice", choices: MEASURES, value: rule.measure },
    { name: "above", label: "Alert when above", kind: "number", value: `${rule.above}` },
    { ...HOLD, value: durationText(rule.holdTime) },
    {
      name: "pool", label: "Scope", kind: "choice", value: rule.pool, isOptional: true, when: hasScope,
      choices: [["", "Entire site"], ...[...names].map((name) => [name, `Pool ${id(name)}`])]
    }
  ];
}

/** @param {Values} values */
function ruleOf(values) {
  return {
    measure: values.measure, pool: hasScope(values) ? values.pool : "", above: Number(values.above),
    holdTime: parsed(HOLD, () => DURATION.parse(values.holdTime))
  };
}

/**
 * Each measure has its own unit, so the threshold of another one means nothing.
 * @param {HTMLFormElement} form
 */
function followMeasure(form) {
  const measure = controlIn(form, "measure");
  measure.addEventListener("input", () => {
    controlIn(form, "above").value = THRESHOLDS[measure.value] ?? "0";
  });
}

/** @param {{ name: string }} rule */
export function dropRule({ name }) {
  return {
    title: `Remove rule ${id(name)}`, verb: "Remove", method: "NotificationService/DeleteNotificationRule",
    isGrave: true,
    request: () => ({ name }),
    command: () => ["notification", "delete", id(name), "--yes"]
  };
}
