/*
 * Builds the change of an API object (see dialog.js) from a list of settings. A setting looks like
 *
 *   ["spareSeats", "Spare seats", NUMBER, "spare-seats", { hint: "…" }]
 *
 * with the API's field, the label, the kind (see kinds.js), the option of the command, and more about the control.
 * The control, the request with its update mask, and the equivalent command all follow from it. declared.js makes such
 * settings from the proto files.
 */
import { Objection } from "./dialog.js";
import { defaults } from "./fields.js";
import { readAgain, refuseConflicts } from "./rebase.js";
import { optional } from "./shell.js";

/** @typedef {import("./controls.js").Field} Field */
/** @typedef {import("./controls.js").Values} Values */

/** @typedef {[string, string, import("./kinds.js").Kind, string, Partial<Field>?]} Setting */
/** @typedef {{ path: string, json: unknown, options: string | string[] }} Edit json may be a function that loads it */
/** @typedef {{ fields: Field[], edits: (values: Values) => Edit[] }} Part a setting that has several controls */
/** @typedef {Setting | Part} Entry */

/**
 * The change of an existing object. Only edited fields are sent, so the others keep their values.
 * @param {string} key the field of the request that holds the object
 * @param {Values} object as api.js has read it
 * @param {string[]} words the command without options
 * @param {Entry[]} settings
 */
export function update(key, object, words, settings) {
  const { name } = object;
  let { etag } = object;
  const { fields, edits } = partOf(object, settings);
  return {
    verb: "Save", done: "Saved.", fields,
    rebase: async (/** @type {Values} */ values) => {
      const present = await readAgain(key, name);
      refuseConflicts(edits(values).filter(({ path }) => !isSame(present[path], object[path])), fields);
      const isNewer = present.etag !== etag;
      ({ etag } = present);
      return isNewer;
    },
    request: async (/** @type {Values} */ values) => {
      const changes = await jsonOf(edits(values));
      if (Object.keys(changes).length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      return { [key]: { name, etag, ...changes }, updateMask: Object.keys(changes).join(",") };
    },
    command: (/** @type {Values} */ values) => [...words, ...optionsOf(edits(values)), optional("etag", etag)]
  };
}

/**
 * The controls of some settings, and what their values change in an object.
 * @param {Values} object has the defaults if it is yet to be created
 * @param {Entry[]} settings
 * @returns {Part}
 */
export function partOf(object, settings) {
  const parts = settings.map((setting) => Array.isArray(setting) ? single(object, setting) : setting);
  return { fields: parts.flatMap((one) => one.fields), edits: (values) => parts.flatMap((one) => one.edits(values)) };
}

/**
 * @param {Values} object
 * @param {Setting} setting
 * @returns {Part}
 */
function single(object, [path, label, kind, flag, more]) {
  const shown = kind.show(object[path]);
  const field = { name: path, label, value: shown, ...kind.control, ...more };
  return {
    fields: [field],
    edits: (values) => {
      // An untouched control is not parsed: it may show its value less exactly than the site has it.
      const isUntouched = isSame(values[path], typeof shown === "string" ? shown.trim() : shown);
      if (isUntouched || (field.when && !field.when(values))) {
        return [];
      }
      const value = parsed(field, () => kind.parse(values[path]));
      return isSame(value, object[path])
        ? [] : [{ path, json: kind.json ? kind.json(value) : value, options: kind.options(flag, value) }];
    }
  };
}

/**
 * Names the field in an objection to its value.
 * @template T
 * @param {Field} field
 * @param {() => T} parse
 */
export function parsed({ name, label }, parse) {
  try {
    return parse();
  } catch (error) {
    throw error instanceof Objection
      ? Object.assign(new Objection(`“${label}”: ${error.message}`, error.level), { fieldName: name }) : error;
  }
}

/** @type {(one: unknown, other: unknown) => boolean} */
export const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/**
 * The edited fields, as a request has them.
 * @param {Edit[]} edits
 * @returns {Promise<Values>}
 */
export async function jsonOf(edits) {
  return Object.fromEntries(await Promise.all(
    edits.map(async ({ path, json }) => [path, typeof json === "function" ? await json() : json])));
}

/** @param {Edit[]} edits */
export function optionsOf(edits) {
  return edits.flatMap(({ options }) => options);
}

/**
 * The labels and values of settings, for reading. Leaves out those that the form would hide.
 * @param {Field[]} fields
 * @param {(field: Field) => unknown} [isWanted]
 * @returns {[string, string][]}
 */
export function summaryOf(fields, isWanted = () => true) {
  const values = defaults(fields);
  return fields.filter((field) => isWanted(field) && (!field.when || field.when(values)))
    .map((field) => [field.label, shownText(field, values[field.name]) || field.placeholder || "–"]);
}

/**
 * @param {Field} field
 * @param {string | boolean | string[]} value
 */
function shownText({ choices }, value) {
  if (typeof value === "boolean") {
    return value ? "Yes" : "No";
  }
  return [value].flat().map((item) => choices?.find(([one]) => one === item)?.[1] ?? item).join(", ")
    .replace(/(?<![.!?:\n])\n/g, ", ");
}
