/*
 * The fields of a form. A field is {name, label, kind, value, hint, when}, and whatever its kind needs. Kinds: text
 * (the default), lines, number, flag, choice, png, and the types of <input> for times. A field with "when" is there
 * only while that function of all values is true. It is needed unless it has isOptional.
 */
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

export function controls(fields) {
  const values = defaults(fields);
  return fields.map((field) => {
    const id = `field-${field.name}`;
    const label = element("label", { for: id }, field.label,
      field.isOptional && !field.choices && element("span", { class: "remark" }, " (optional)"));
    const control = controlOf(field, values[field.name], {
      id, name: field.name, "aria-describedby": field.hint && `${id}-hint`, maxlength: field.longest,
      required: !field.isOptional && field.kind !== "flag"
    });
    return element("div", { class: `field ${field.kind ?? "text"}`, "data-field": field.name },
      field.kind === "flag" ? [control, label] : [label, control],
      field.hint && element("p", { class: "remark", id: `${id}-hint` }, field.hint));
  });
}

function controlOf({ kind = "text", choices, least = 0, rows = 3 }, value, attributes) {
  switch (kind) {
    case "lines": return element("textarea", { ...attributes, rows, dir: "auto" }, value);
    case "flag": return element("input", { ...attributes, type: "checkbox", checked: value });
    case "number": return element("input", { ...attributes, type: "number", min: least, value });
    case "png": return element("input", { ...attributes, type: "file", accept: "image/png" });
    case "choice": return element("select", attributes, options(choices, value));
    default: return element("input", { ...attributes, type: kind, value, autocomplete: "off", autocapitalize: "none" });
  }
}

// Choices are pairs of a value and its text.
export function options(choices, chosen) {
  return choices.map(([value, text]) => element("option", { value, selected: value === chosen }, text));
}

// Reads the values, and shows the fields that they call for.
export function valuesOf(form, fields) {
  const control = (name) => form.querySelector(`#field-${name}`);
  const valueOf = ({ type, checked, files, value }) => type === "checkbox" ? checked : files?.[0] ?? value.trim();
  const values = Object.fromEntries(fields.map(({ name }) => [name, valueOf(control(name))]));
  for (const { name, when } of fields.filter((field) => field.when)) {
    control(name).disabled = !when(values);
    control(name).parentElement.hidden = !when(values);
  }
  return values;
}

// What keeps the form from being sent; empty if nothing does.
export function lack(form, fields) {
  const wrong = fields.map((field) => [field, form.querySelector(`#field-${field.name}`)])
    .find(([, control]) => control.willValidate && !control.validity.valid);
  if (!wrong) {
    return "";
  }
  const [{ label }, { validity, validationMessage }] = wrong;
  return validity.valueMissing ? `“${label}” is required.` : `${label}: ${validationMessage}`;
}
