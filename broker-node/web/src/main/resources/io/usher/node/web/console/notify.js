// Changes of the rules for notifications. See dialog.js.
import { Objection } from "./dialog.js";
import { idField } from "./fields.js";
import { option, optional } from "./shell.js";
import { WORDS, id, plain } from "./words.js";

const MEASURES = Object.entries(WORDS["NotificationRule.Measure"]).slice(1);

// Gateways belong to no pool.
const hasScope = ({ measure }) => !measure.endsWith("_GATEWAYS");
const poolOf = (values) => hasScope(values) ? values.pool : "";

const NEW = { measure: "MEASURE_SEATS", pool: "", above: 90, holdTime: 300 };

// A new rule, or another version of one. The site is {pools, rules}.
export function setRule({ pools, rules }, rule = NEW) {
  const idOf = (values) => rule.name ? id(rule.name) : values.id;
  return {
    title: rule.name ? `Edit rule ${id(rule.name)}` : "New rule", verb: "Save", done: "Saved.",
    method: "NotificationService/SetNotificationRule",
    fields: [
      !rule.name && idField("nearly-full"),
      { name: "measure", label: "Notify about", kind: "choice", choices: MEASURES, value: rule.measure },
      { name: "above", label: "Alert when above", kind: "number", value: `${rule.above}` },
      { name: "minutes", label: "For (minutes)", kind: "number", value: `${Math.round((rule.holdTime ?? 0) / 60)}` },
      {
        name: "pool", label: "Scope", kind: "choice", value: rule.pool, isOptional: true, when: hasScope,
        choices: [["", "Entire site"], ...pools.map(({ name }) => [name, `Pool ${id(name)}`])]
      }
    ],
    warnings: (values) => !hasScope(values) && values.above > 0
      ? [`It takes ${Number(values.above) + 1} gateways to raise this. Alert when above 0 to hear of the first.`]
      : [],
    request: (values) => {
      const { measure, above, minutes } = values;
      const name = `notificationRules/${idOf(values)}`;
      // The call would replace it without a word.
      if (!rule.name && rules.some((other) => other.name === name)) {
        throw new Objection(`rule ${values.id} already exists; edit it or choose another ID`);
      }
      return { rule: { name, measure, pool: poolOf(values), above: Number(above), holdTime: `${minutes * 60}s` } };
    },
    command: (values) => [
      "notification", "set", idOf(values), option("when", plain(values.measure, "MEASURE_")),
      option("above", Number(values.above)), option("for", `${Number(values.minutes)}m`),
      optional("pool", id(poolOf(values)))
    ]
  };
}

export function dropRule({ name }) {
  return {
    title: `Remove rule ${id(name)}`, verb: "Remove", method: "NotificationService/DeleteNotificationRule",
    isGrave: true,
    request: () => ({ name }),
    command: () => ["notification", "delete", id(name), "--yes"]
  };
}
