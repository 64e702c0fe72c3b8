// The kinds of settings: how a value appears in a control, in a request and in a command. See form.js.
import { Objection } from "./dialog.js";
import { option } from "./shell.js";
import { id, plain } from "./words.js";

/**
 * @template [T=any] the value, as api.js reads it
 * @typedef {object} Kind
 * @property {Partial<import("./controls.js").Field>} control
 * @property {(value: T) => string | boolean | string[]} show
 * @property {(input: any) => T} parse may throw an Objection
 * @property {(value: T) => unknown} [json] if a request has the value in another form
 * @property {(flag: string, value: T) => string | string[]} options
 */

/** In milliseconds, the largest first. */
const UNITS = Object.entries({ d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 });
const DURATION_PATTERN = new RegExp(`^${UNITS.map(([unit]) => `(?:(\\d{1,7})${unit})?`).join("")}$`);

/** @type {Kind<string>} */
export const TEXT = { control: { isOptional: true, longest: 512 }, show: String, parse: String, options: option };

/** @type {Kind<boolean>} As --flag=true and --flag=false. */
export const FLAG = { control: { kind: "flag" }, show: Boolean, parse: Boolean, options: option };

/** @type {Kind<boolean>} As --flag and --no-flag. */
export const SWITCH = { ...FLAG, options: (flag, isOn) => `--${isOn ? "" : "no-"}${flag}` };

/** @type {Kind<number>} */
export const NUMBER = { control: { kind: "number" }, show: String, parse: Number, options: option };

/** @type {Kind<number>} Empty for 0, which is no limit or the default. */
export const LIMIT = { ...NUMBER, control: { kind: "number", least: 1, isOptional: true }, show: (n) => `${n || ""}` };

/** @type {Kind<number>} Empty for the value of the pool or site. */
export const INHERITED_LIMIT = { ...LIMIT, options: (flag, number) => option(flag, number || "inherit") };

/** @type {Kind<number | null>} In seconds. */
export const DURATION = {
  control: {}, show: durationText, parse: (text) => secondsOf(text, "a duration; enter one such as 90s, 15m or 2h"),
  json: (seconds) => seconds === null ? undefined : `${seconds}s`,
  options: (flag, seconds) => option(flag, durationText(seconds))
};

/** @type {Kind<number | null>} Empty for the value of the pool or site, which is null. Never is 0. */
export const INHERITED_TIMEOUT = {
  ...DURATION, control: { isOptional: true }, show: timeoutText,
  parse: (text) => text === "" ? null : timeoutOf(text),
  options: (flag, seconds) => option(flag, timeoutText(seconds) || "inherit")
};

/**
 * A timeout that is empty for never.
 * @param {string} unset how the command says so
 * @returns {Kind<number | null>}
 */
export function timeout(unset) {
  return {
    ...DURATION, control: { isOptional: true, placeholder: "Never" },
    show: (seconds) => seconds ? durationText(seconds) : "", parse: (text) => text && timeoutOf(text) || null,
    options: (flag, seconds) => option(flag, seconds ? durationText(seconds) : unset)
  };
}

/**
 * A value of an enum.
 * @param {string} prefix of its constants
 * @param {Record<string, string>} texts by the rest of the constant; the first is the default
 * @returns {Kind<string>}
 */
export function choice(prefix, texts) {
  const choices = Object.entries(texts).map(([rest, text]) => [prefix + rest, text]);
  return {
    control: { kind: "choice", choices }, parse: String,
    show: (value) => choices.some(([one]) => one === value) ? value : choices[0][0],
    options: (flag, value) => option(flag, plain(value, prefix))
  };
}

/**
 * Any number of values of an enum.
 * @param {string} prefix
 * @param {Record<string, string>} texts
 * @returns {Kind<string[]>}
 */
export function choices(prefix, texts) {
  return {
    control: { ...choice(prefix, texts).control, kind: "flags" }, show: (all) => all, parse: (all) => all,
    options: (flag, all) => all.length > 0 ? option(flag, all.map((one) => plain(one, prefix))) : `--no-${flag}s`
  };
}

/**
 * The name of another object, or none.
 * @param {{ name: string }[]} objects
 * @param {string} current stays available even if the list was cut off
 * @returns {Kind<string>}
 */
export function reference(objects, current) {
  return {
    ...TEXT, control: { kind: "choice", isOptional: true, choices: [["", "None"], ...namesOf(objects, [current])] },
    options: (flag, name) => name ? option(flag, id(name)) : `--no-${flag}`
  };
}

/**
 * The choices of a control.
 * @param {{ name: string }[]} objects
 * @param {string[]} more
 */
export function namesOf(objects, more = []) {
  return [...new Set([...objects.map(({ name }) => name), ...more.filter(Boolean)])].map((name) => [name, id(name)]);
}

/**
 * Words that are separated by commas or lines.
 * @param {string} [none] the option that removes all; without it, an empty value does
 * @returns {Kind<string[]>}
 */
export function list(none) {
  return {
    control: { isOptional: true }, show: (all) => all.join(", "), parse: itemsOf,
    options: (flag, all) => all.length === 0 && none ? none : option(flag, all.join(","))
  };
}

/**
 * A list of messages with two fields, each written as LEFT=RIGHT.
 * @param {string} left
 * @param {string} right
 * @param {string} none the option that removes all
 * @returns {Kind<Record<string, string>[]>}
 */
export function pairs(left, right, none) {
  const texts = (/** @type {Record<string, string>[]} */ all) => all.map((one) => `${one[left]}=${one[right]}`);
  return {
    control: { isOptional: true }, show: (all) => texts(all).join(", "),
    parse: (text) => itemsOf(text).map((item) => {
      const parts = item.split(/\s*=\s*/);
      if (parts.length !== 2) {
        throw new Objection(`“${item}” must have the form ${left}=${right}`);
      }
      return { [left]: parts[0], [right]: parts[1] };
    }),
    options: (flag, all) => list(none).options(flag, texts(all))
  };
}

/** @param {string} text */
export function itemsOf(text) {
  return linesOf(text.replaceAll(",", "\n"));
}

/** @param {string} text */
export function linesOf(text) {
  return text.split("\n").map((line) => line.trim()).filter(Boolean);
}

/**
 * Such as 1h30m, as the command line prints it.
 * @param {number | null} seconds
 */
export function durationText(seconds) {
  const milliseconds = Math.round(Number(seconds) * 1000);
  return UNITS.map(([unit, size], index) => {
    const amount = Math.floor(milliseconds % (UNITS[index - 1]?.[1] ?? Infinity) / size);
    return amount > 0 ? amount + unit : "";
  }).join("") || "0s";
}

/**
 * A timeout as the command line takes it; empty for an inherited one.
 * @param {number | null} seconds
 */
export function timeoutText(seconds) {
  return seconds ? durationText(seconds) : seconds === 0 ? "never" : "";
}

/** @param {string} text */
function timeoutOf(text) {
  const expected = "a timeout; enter one such as 1h30m, 8h, 2d or never";
  // The API takes 0 for never, but a typed 0m means "at once".
  return text.toLowerCase() === "never" ? 0 : secondsOf(text, expected, 1);
}

/**
 * Also reads what the pages print, such as "1 h 30 min".
 * @param {string} text
 * @param {string} expected
 */
export function secondsOf(text, expected, least = 0) {
  const [whole, ...amounts] = DURATION_PATTERN.exec(text.toLowerCase().replace(/\s|(?<=m)in/g, "")) ?? [];
  const seconds = amounts.reduce((sum, amount, index) => sum + Number(amount ?? 0) * UNITS[index][1], 0) / 1000;
  if (!whole || seconds < least) {
    throw new Objection(`“${text}” is not ${expected}`);
  }
  return seconds;
}
