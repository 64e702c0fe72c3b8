// The fields of a form. controls.js describes a field.
import { element } from "./dom.js";

// The field for the id of a new object.
export function idField(example) {
  return { name: "id", label: "ID", hint: `Lowercase letters, digits and hyphens, such as “${example}”.` };
}

// The values of a form that nobody has touched.
export function defaults(fields) {
  return Object.fromEntries(fields.map(({ name, kind, value, choices }) =>
    [name, value ?? (kind === "flag" ? false : choices?.[0]?.[0] ?? "")]));
}

// Choices are pairs of a value and its text.
export function options(choices, chosen) {
  return choices.map(([value, text]) => element("option", { value, selected: value === chosen }, text));
}
