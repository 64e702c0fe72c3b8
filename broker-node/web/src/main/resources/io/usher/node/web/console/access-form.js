// Who may use a resource or a folder: some groups, or rules as the option --rule takes them. See form.js.
import { declared } from "./declared.js";
import { Objection } from "./dialog.js";
import { isSame, partOf } from "./form.js";
import { offerGroups, unknownGroups } from "./groups.js";
import { choice, linesOf } from "./kinds.js";
import { option } from "./shell.js";
import { plain } from "./words.js";

/** @typedef {{ kind: string, negated: boolean, objects: string[] }} Criterion */
/** @typedef {{ ruleId: string, effect: string, criteria: Criterion[] }} Rule */
/** @typedef {{ filterRules: Rule[], defaultEffect: string }} Filter */

const ALLOW = "FILTER_EFFECT_ALLOW";
const DENY = "FILTER_EFFECT_DENY";
const CRITERIA = ["user", "group", "client-name", "client-os", "client-address", "gateway", "time"];
const EXAMPLE = "office: allow; group=staff|interns; not client-address=10.9.0.0/16";

/** @type {Filter} */
export const EVERYONE = { filterRules: [], defaultEffect: ALLOW };

const EFFECT = choice("FILTER_EFFECT_", { ALLOW: "Allow", DENY: "Deny" });

/** @type {import("./kinds.js").Kind<Rule[]>} */
const RULES = {
  control: {
    kind: "lines", isOptional: true,
    hint: `One per line; the first that matches decides. Example: “${EXAMPLE}”. Criteria: ${CRITERIA.join(", ")}. `
      + "Times: “mon-fri 08:00-18:00 Europe/Berlin” or “..2027-07-31 Europe/Berlin”."
  },
  show: (rules) => rules.map(ruleText).join("\n"),
  parse: (text) => linesOf(text).map(ruleOf),
  options: (flag, rules) => rules.length > 0 ? rules.map((rule) => option(flag, ruleText(rule))) : "--no-rules"
};

/** Folders have the same. */
export const AVAILABILITY = declared("Resource",
  { state: {}, maintenanceMessage: { when: ({ state }) => state === "STATE_MAINTENANCE" } });

/**
 * The groups that alone have access, none for everyone; null if the rules say more than that.
 * @param {Filter} filter
 */
export function groupsOf({ filterRules: [rule, ...others], defaultEffect }) {
  if (!rule) {
    return defaultEffect === DENY ? null : [];
  }
  const [criterion, ...more] = rule.criteria;
  const isPlain = others.length + more.length === 0 && rule.effect === ALLOW && defaultEffect === DENY
    && criterion?.kind === "KIND_GROUP" && !criterion.negated;
  return isPlain ? criterion.objects : null;
}

/**
 * @param {Filter} filter
 * @returns {import("./form.js").Part}
 */
export function access(filter) {
  const groups = groupsOf(filter);
  const when = (/** @type {{ hasRules: boolean }} */ { hasRules }) => hasRules;
  const rules = partOf(filter, [
    ["filterRules", "Rules", RULES, "rule", { when }],
    ["defaultEffect", "If no rule matches", EFFECT, "default-rule", { when }]
  ]);
  return {
    fields: [
      {
        name: "groups", label: "Allowed groups", kind: "lines", rows: 2, value: groups?.join("\n"), isOptional: true,
        hint: "One group per line. Leave empty to allow everyone.", when: (values) => !when(values)
      },
      { name: "hasRules", label: "Restrict by user, network, device or time", kind: "flag", value: !groups },
      ...rules.fields
    ],
    edits: (values) => {
      // Groups that were entered before the box was ticked no longer count.
      if (values.hasRules && !values.filterRules && values.defaultEffect === ALLOW) {
        throw new Objection("enter a rule, or clear “Restrict by user, network, device or time”", "notice");
      }
      if (values.hasRules) {
        return rules.edits(values);
      }
      const wanted = linesOf(values.groups);
      return isSame(wanted, groups) ? [] : rules.edits(onlyFor(wanted));
    }
  };
}

/** @param {HTMLFormElement} form has the fields of access() */
export function attachAccess(form) {
  offerGroups(form, "groups");
}

/** @param {Filter} filter */
export function accessWarnings({ filterRules }) {
  return unknownGroups(filterRules.flatMap(({ criteria }) => criteria).filter(({ kind }) => kind === "KIND_GROUP")
    .flatMap(({ objects }) => objects));
}

/**
 * Points out rules that have no effect.
 * @param {Filter} filter
 */
export function idleRules({ filterRules, defaultEffect }) {
  return [
    filterRules.length > 0 && defaultEffect !== DENY && filterRules.every(({ effect }) => effect !== DENY)
      && "These rules keep no one out. To allow only those who match, set “If no rule matches” to Deny."
  ];
}

/**
 * The values of the rule controls that allow these groups alone.
 * @param {string[]} objects
 */
function onlyFor(objects) {
  if (objects.some((group) => /[|;]/.test(group))) {
    throw new Objection("enter one group per line, without | or ;");
  }
  const rule = { ruleId: "groups", effect: ALLOW, criteria: [{ kind: "KIND_GROUP", negated: false, objects }] };
  const isOpen = objects.length === 0;
  return { hasRules: true, filterRules: isOpen ? "" : ruleText(rule), defaultEffect: isOpen ? ALLOW : DENY };
}

/**
 * As in RuleText.java.
 * @param {Rule} rule
 */
function ruleText({ ruleId, effect, criteria }) {
  const quoted = (/** @type {string} */ name) =>
    /^["\s]|\s$|[|;]|,.*:/.test(name) ? `"${name.replaceAll('"', '""')}"` : name;
  return [
    `${ruleId}: ${plain(effect, "FILTER_EFFECT_")}`,
    ...criteria.map(({ kind, negated, objects }) =>
      `${negated ? "not " : ""}${plain(kind, "KIND_")}=${objects.map(quoted).join("|")}`)
  ].join("; ");
}

/**
 * @param {string} line
 * @returns {Rule}
 */
function ruleOf(line) {
  let rest = line;
  const take = (/** @type {RegExp} */ pattern) => {
    const found = pattern.exec(rest);
    if (!found) {
      throw new Objection(`“${line}” is not a rule; enter one such as “${EXAMPLE}”`);
    }
    rest = rest.slice(found[0].length).trimStart();
    return found;
  };
  const [, ruleId, effect] = take(/^([^\s:;]+)\s*:\s*(allow|deny)/);
  const criteria = [];
  while (rest) {
    const [, not, kind] = take(/^;\s*(not\s+)?([a-z-]+)\s*(?==)/);
    if (!CRITERIA.includes(kind)) {
      throw new Objection(`“${kind}” is not a criterion; use one of ${CRITERIA.join(", ")}`);
    }
    const objects = [];
    do {
      const [, quoted, bare] = take(/^[=|]\s*(?:"((?:[^"]|"")*)"|([^\s"|;][^|;]*))/);
      objects.push(quoted?.replaceAll('""', '"') ?? bare.trim());
    } while (rest.startsWith("|"));
    criteria.push({ kind: `KIND_${kind.toUpperCase().replace("-", "_")}`, negated: Boolean(not), objects });
  }
  return { ruleId, effect: effect === "allow" ? ALLOW : DENY, criteria };
}
