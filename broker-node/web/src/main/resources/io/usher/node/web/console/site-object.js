// Changes of the objects that a site has once, which 'usher site config' presents as sections. See form.js.
import { SETTINGS } from "./contract.js";
import { partOf, update } from "./form.js";
import { option } from "./shell.js";

/** @typedef {import("./controls.js").Values} Values */

/** @type {Record<string, { option: string, key?: string }>} */
const DECLARATIONS = SETTINGS;

const OBJECTS = {
  site: { message: "Site", field: "site" },
  security: { message: "SecuritySettings", field: "securitySettings" },
  branding: { message: "Branding", field: "branding" }
};

/**
 * Like update(), with 'usher site config set' as the equivalent command.
 * @param {keyof typeof OBJECTS} section
 * @param {Values} object
 * @param {import("./form.js").Entry[]} settings
 */
export function updateSiteObject(section, object, settings) {
  const { message, field } = OBJECTS[section];
  const argument = (/** @type {import("./form.js").Edit} */ edit) => {
    const declaration = DECLARATIONS[`${message}.${edit.path}`];
    const key = `${section}.${declaration?.key ?? declaration?.option ?? edit.path}`;
    const value = valueOf(edit);
    return value ? `${key}=${value}` : option("unset", key);
  };
  const { edits } = partOf(object, settings);
  return {
    ...update(field, object, [], settings),
    command: (/** @type {Values} */ values) => ["site", "config", "set", ...edits(values).map(argument)]
  };
}

/**
 * A key takes the same text as its option. An option without a value is a switch, or empties a list.
 * @param {import("./form.js").Edit} edit
 */
function valueOf({ json, options }) {
  return /=(.*)/s.exec(String(options))?.[1] ?? (typeof json === "boolean" ? String(json) : "");
}
