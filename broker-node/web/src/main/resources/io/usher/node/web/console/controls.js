// The controls of a form: builds them, and reads them.
import { element } from "./dom.js";
import { defaults, options } from "./fields.js";

/** @typedef {Record<string, any>} Values What the controls hold, by the names of their fields. */

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string} [kind] text (the default), lines, upload (a text that is pasted or read from a file), flag,
 *   flags, choice, or a type of <input>
 * @property {any} [value] a boolean for a flag, a list for flags, otherwise a text
 * @property {string} [hint]
 * @property {string} [placeholder]
 * @property {string} [group] the heading of a collapsed part of the form
 * @property {(values: any) => unknown} [when] the field is there only while this holds
 * @property {boolean} [isOptional]
 * @property {string[][]} [choices] pairs of a value and its text
 * @property {string} [accept] the types of a file
 * @property {number} [longest]
 * @property {number} [least]
 * @property {number} [most]
 * @property {number} [rows]
 */

const MAX_TEXT_KIB = 64;

/** @param {Field[]} fields */
export function controls(fields) {
  const values = defaults(fields);
  return [...new Set([undefined, ...fields.map(({ group }) => group)])].map((title) => {
    const boxes = fields.filter(({ group }) => group === title).map((field) => box(field, values[field.name]));
    return title ? element("details", null, element("summary", null, title), element("div", null, boxes)) : boxes;
  });
}

/**
 * @param {Field} field
 * @param {any} value
 */
function box(field, value) {
  const { name, kind = "text", isOptional, choices } = field;
  const id = `field-${name}`;
  const label = element("label", { for: id }, field.label,
    isOptional && !choices && !field.placeholder && element("span", { class: "remark" }, " (optional)"));
  const control = controlOf(field, value, { id, name, "aria-describedby": field.hint && `${id}-hint` });
  return element("div", { class: `field ${kind}`, "data-field": name },
    kind === "flag" ? [control, label] : [kind !== "flags" && label, control],
    kind === "upload" && fileLoader(field, /** @type {HTMLTextAreaElement} */ (control)),
    field.hint && element("p", { class: "remark", id: `${id}-hint` }, field.hint));
}

/**
 * @param {Field} field
 * @param {any} value
 * @param {object} identity the attributes that every control has
 */
function controlOf(field, value, identity) {
  const { kind = "text", choices = [], least = 0, rows = 3, accept, placeholder } = field;
  const attributes = { ...identity, placeholder, maxlength: field.longest, required: !field.isOptional };
  switch (kind) {
    case "lines": return element("textarea", { ...attributes, rows, dir: "auto" }, value);
    case "upload": return element("textarea", { ...attributes, rows, spellcheck: "false" }, value);
    case "flag": return element("input", { ...identity, type: "checkbox", checked: value });
    case "flags": return element("fieldset", identity, element("legend", null, field.label),
      choices.map(([one, text]) => element("label", null,
        element("input", { type: "checkbox", value: one, checked: value.includes(one) }), text)));
    case "number": return element("input", { ...attributes, type: "number", min: least, max: field.most, value });
    case "file": return element("input", { ...attributes, type: "file", accept });
    // Browsers ignore "off" here, and would fill in the administrator's own password.
    case "password": return element("input", { ...attributes, type: kind, autocomplete: "new-password" });
    case "choice": return element("select", attributes, options(choices, value));
    default: return element("input", { ...attributes, type: kind, value, autocomplete: "off", autocapitalize: "none" });
  }
}

/**
 * Fills a text area from a file.
 * @param {Field} field
 * @param {HTMLTextAreaElement} area
 */
function fileLoader({ label }, area) {
  const input = /** @type {HTMLInputElement} */ (element("input", { type: "file", "aria-label": `File for ${label}` }));
  area.addEventListener("input", () => area.setCustomValidity(""));
  input.addEventListener("change", async () => {
    const [file] = input.files ?? [];
    try {
      area.value = file ? await textOf(file) : area.value;
      area.setCustomValidity("");
    } catch (failure) {
      area.setCustomValidity(/** @type {Error} */ (failure).message);
    }
    area.form?.dispatchEvent(new Event("input"));
  });
  return input;
}

/** @param {File} file */
async function textOf(file) {
  if (file.size > MAX_TEXT_KIB * 1024) {
    throw new Error(`${file.name} is larger than ${MAX_TEXT_KIB} KiB.`);
  }
  const text = await file.text();
  if (text.includes("\0") || text.includes("\ufffd")) {
    throw new Error(`${file.name} is not UTF-8 text. Export a certificate as PEM (“Base-64 encoded X.509”).`);
  }
  return text;
}

/**
 * @param {Element} form
 * @param {string} name
 */
export function controlIn(form, name) {
  return /** @type {HTMLInputElement} */ (form.querySelector(`#field-${CSS.escape(name)}`));
}

/**
 * Reads the values, and shows the fields that they call for.
 * @param {Element} form
 * @param {Field[]} fields
 * @returns {Values}
 */
export function valuesOf(form, fields) {
  const values = Object.fromEntries(fields.map((field) => [field.name, valueOf(field, controlIn(form, field.name))]));
  for (const { name, when } of fields) {
    const control = controlIn(form, name);
    control.disabled = Boolean(when && !when(values));
    control.parentElement?.toggleAttribute("hidden", control.disabled);
  }
  return values;
}

/**
 * @param {Field} field
 * @param {HTMLInputElement} control
 */
function valueOf({ kind }, control) {
  switch (kind) {
    case "flag": return control.checked;
    case "flags": return [...control.querySelectorAll("input")].filter((one) => one.checked).map((one) => one.value);
    case "password": return control.value;
    default: return control.files?.[0] ?? control.value.trim();
  }
}

/**
 * Marks the controls that are at fault, and no others. They may be in a collapsed part.
 * @param {Element} form
 * @param {string[]} names
 */
export function markInvalid(form, names) {
  form.querySelectorAll("[aria-invalid]").forEach((control) => control.removeAttribute("aria-invalid"));
  for (const control of names.map((name) => controlIn(form, name))) {
    control?.setAttribute("aria-invalid", "true");
    control?.closest("details")?.toggleAttribute("open", true);
  }
}

/**
 * What keeps the form from being sent; empty if nothing does.
 * @param {Element} form
 * @param {Field[]} fields
 */
export function lack(form, fields) {
  for (const { name, label } of fields) {
    const { willValidate, validity, validationMessage } = controlIn(form, name);
    if (willValidate && !validity.valid) {
      const isMissing = validity.valueMissing && !validity.customError;
      markInvalid(form, isMissing ? [] : [name]);
      return isMissing ? `“${label}” is required.` : `“${label}”: ${validationMessage}`;
    }
  }
  markInvalid(form, []);
  return "";
}
