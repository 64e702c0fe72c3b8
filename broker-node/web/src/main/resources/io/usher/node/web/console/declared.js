// The settings of forms (see form.js), as the proto files declare them.
import { MESSAGES, SETTINGS } from "./contract.js";
import {
  DURATION, FLAG, INHERITED_LIMIT, INHERITED_TIMEOUT, LIMIT, NUMBER, SWITCH, TEXT, choice, choices, list, pairs, timeout
} from "./kinds.js";
import { option } from "./shell.js";
import { WORDS } from "./words.js";

/** @typedef {import("./kinds.js").Kind} Kind */
/** @typedef {import("./form.js").Setting} Setting */
/** @typedef {Partial<import("./controls.js").Field> & { as?: Kind }} More as replaces the derived kind */
/**
 * @typedef {{ label: string, option: string, comment: string, clearOption?: string, min?: string, max?: string,
 *   default?: string, unset?: string, zero?: string, negatable?: boolean, words?: string[],
 *   constants?: string[] }} Declaration
 */

/** @type {Record<string, Declaration>} */
const DECLARATIONS = SETTINGS;
/** @type {Record<string, Record<string, string>>} */
const TYPES = MESSAGES;

/** @type {Record<string, string>} The texts of constants that their names would not explain. */
const TEXTS = {
  ...WORDS.BalancingMethod, ...WORDS["NotificationRule.Measure"],
  DEDICATION_OFF: "No", DEDICATION_USER: "One for each user", DEDICATION_DEVICE: "One for each device",
  USER_DOMAINS_DROP: "Ignored", USER_DOMAINS_KEEP: "Part of the name",
  STATE_ENABLED: "Available", STATE_DISABLED: "Hidden", STATE_MAINTENANCE: "In maintenance (visible, cannot be opened)",
  TRANSFER_CLIPBOARD_TO_HOST: "Pasting into the session", TRANSFER_CLIPBOARD_FROM_HOST: "Copying out of the session",
  TRANSFER_FILES_TO_HOST: "Uploading files", TRANSFER_FILES_FROM_HOST: "Downloading files",
  OVER_LIMIT_POLICY_WARN_USER_AND_REFUSE: "Refuse", OVER_LIMIT_POLICY_WARN_USER_AND_START: "Start, and warn the user",
  OVER_LIMIT_POLICY_NOTIFY_ADMINISTRATORS_AND_START: "Start, and tell administrators",
  OVER_LIMIT_POLICY_NOTIFY_BOTH_AND_START: "Start, and tell both",
  OVER_LIMIT_POLICY_NOTIFY_BOTH_AND_REFUSE: "Refuse, and tell administrators"
};

/**
 * Some settings of a message, in the given order.
 * @template {keyof typeof MESSAGES} M
 * @param {M} message
 * @param {{ [field in keyof (typeof MESSAGES)[M]]?: More }} fields what the form adds to each
 * @returns {Setting[]}
 */
export function declared(message, fields) {
  return Object.entries(fields).map(([field, more]) => setting(message, field, /** @type {More} */ (more)));
}

/**
 * A value as the form of its setting shows it.
 * @param {string} name such as Pool.dedicated; may be unknown
 * @param {string} words as the command line takes them
 */
export function formText(name, words) {
  const [unspecified] = name === "NotificationRule.measure"
    ? ["MEASURE_UNSPECIFIED"] : DECLARATIONS[name]?.constants ?? [];
  const text = (/** @type {string} */ word) =>
    TEXTS[unspecified.replace("UNSPECIFIED", word.toUpperCase().replaceAll("-", "_"))] ?? spelled(word);
  return unspecified ? words.split(", ").map(text).join(", ") : words;
}

/** @param {string} word such as USER_AND_ADDRESS */
function spelled(word) {
  return word[0].toUpperCase() + word.slice(1).toLowerCase().replace(/[_-]/g, " ");
}

/**
 * The settings that no list of a message's forms has, so that a new one needs no line in the console.
 * @param {keyof typeof MESSAGES} message
 * @param {import("./form.js").Entry[]} listed
 * @returns {Setting[]}
 */
export function others(message, listed) {
  const shown = listed.map((entry) => Array.isArray(entry) && entry[0]);
  return Object.keys(TYPES[message])
    .filter((field) => `${message}.${field}` in DECLARATIONS && !shown.includes(field))
    .map((field) => setting(message, field, { group: "Advanced", hint: DECLARATIONS[`${message}.${field}`].comment }));
}

/**
 * @param {string} message
 * @param {string} field
 * @param {More} more
 * @returns {Setting}
 */
function setting(message, field, { as, ...more }) {
  const declaration = DECLARATIONS[`${message}.${field}`];
  const { label, min, max, zero, unset } = declaration;
  const type = TYPES[message][field];
  // The site has nothing to inherit from.
  const isInherited = unset === "inherit" && message !== "Site";
  const derived = {
    ...type === "text" && max && { longest: Number(max) },
    ...type === "number" && max && { most: Number(max) },
    ...type === "number" && Number(min) > 0 && { least: Number(min) },
    ...type === "number" && zero && { placeholder: zero.replace(/^the default, /, "").replace(/^no /, "No ") },
    ...isInherited && { placeholder: message === "Host" ? "From the pool" : "From the site" }
  };
  return [field, label, as ?? kindOf(type, declaration, isInherited), declaration.option, { ...derived, ...more }];
}

/**
 * @param {string} type
 * @param {Declaration} declaration
 * @param {boolean} isInherited
 * @returns {Kind}
 */
function kindOf(type, { constants, clearOption, zero, unset, negatable, words }, isInherited) {
  if (constants) {
    return enumKind(constants, type.endsWith("[]"), isInherited);
  }
  const none = clearOption && `--${clearOption}`;
  switch (type) {
    case "text": return TEXT;
    case "text[]": return list(none);
    case "number": return isInherited ? INHERITED_LIMIT : zero ? LIMIT : NUMBER;
    case "span": return isInherited ? INHERITED_TIMEOUT : unset || zero ? timeout(unset ?? "never") : DURATION;
    case "flag":
      return negatable ? SWITCH : { ...FLAG, options: (flag, isOn) => option(flag, words?.[Number(isOn)] ?? isOn) };
    default: {
      const [left, right] = Object.keys(TYPES[type.replace("[]", "")]);
      return pairs(left, right, none ?? "");
    }
  }
}

/**
 * @param {string[]} constants the first is "unspecified"
 * @param {boolean} isList
 * @param {boolean} isInherited
 * @returns {Kind}
 */
function enumKind([unspecified, ...constants], isList, isInherited) {
  const prefix = unspecified.replace("UNSPECIFIED", "");
  const texts = Object.fromEntries(constants.map((constant) => constant.slice(prefix.length))
    .map((rest) => [rest, TEXTS[prefix + rest] ?? spelled(rest)]));
  if (!isInherited) {
    return isList ? choices(prefix, texts) : choice(prefix, texts);
  }
  const kind = choice(prefix, { UNSPECIFIED: "Inherited", ...texts });
  return { ...kind, options: (flag, one) => one === unspecified ? option(flag, "inherit") : kind.options(flag, one) };
}
