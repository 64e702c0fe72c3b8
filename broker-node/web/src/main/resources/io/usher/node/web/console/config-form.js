// The forms of the site's configuration. They follow from the catalog that the API serves with the values.
import { ask } from "./api.js";
import { SectionTest } from "./config-test.js";
import { Objection } from "./dialog.js";
import { valuesOf } from "./controls.js";
import { isSame, jsonOf, optionsOf, partOf } from "./form.js";
import { itemsOf } from "./kinds.js";
import { refuseConflicts } from "./rebase.js";
import { option, optional } from "./shell.js";
import { id, sentence } from "./words.js";

/**
 * @typedef {{ key: string, label: string, help: string, type: string, choices: string[], defaultValues: string[],
 *   exampleValues: string[], advanced: boolean, secret: boolean, boundKeys: string[], isSet: boolean,
 *   values: string[], error: string }} Setting
 */
/** @typedef {{ machine: string, state: string, detail: string }} Machine */
/**
 * @typedef {{ id: string, title: string, help: string, settings: Setting[], testable: boolean, testsUser: boolean,
 *   machines: Machine[], etag: string, catalog?: Section[] }} Section
 */
/** @typedef {import("./controls.js").Values} Values */
/** @typedef {import("./api.js").Failure} Failure */

/**
 * Reads all sections.
 * @returns {Promise<Section[]>}
 */
export async function readSections() {
  const { config: { sections, etag } } = await ask("SiteConfigService/GetSiteConfig");
  const catalog = sections.filter((/** @type {{ hidden: boolean }} */ { hidden }) => !hidden);
  return catalog.map((/** @type {Section} */ section) => ({ ...section, etag, catalog }));
}

/** @param {string} name */
export async function readSection(name) {
  return (await readSections()).find((section) => section.id === name);
}

/** @param {Section} section */
export function isConfigured({ settings }) {
  return settings.some(({ isSet }) => isSet);
}

/**
 * The dry run goes to the brokers alone. Only the test contacts other servers, and only after a click.
 * @param {Section} section
 * @param {{ title?: string, values?: Values }} more values are proposals, by key
 */
export function editSection(section, { title = section.title, values: proposed = {} } = {}) {
  const { fields: own, edits } = partOf({},
    section.settings.map((setting) => settingPart({ ...setting, help: withLabels(section, setting.help) })));
  const changes = async (/** @type {Values} */ values) => {
    const changed = await jsonOf(edits(values));
    requireSecrets(section, changed);
    return Object.entries(changed).map(([key, texts]) => ({ key, values: texts }));
  };
  const test = new SectionTest(section, changes, (failure) => labelled(section, failure));
  const base = guarded(section);
  const version = { ...section };
  const fields = [
    ...own.map((field) => ({ ...field, value: proposed[field.name] ?? field.value })), ...base.fields,
    { name: "skipTest", label: "Save although the test failed", kind: "flag", when: () => test.hasFailed }
  ];
  return {
    ...base, title, verb: "Save", fields, about: section.help,
    get done() {
      return test.foundNoMachine ? "Saved without a test: no running machine uses these settings." : "Saved.";
    },
    attach: (/** @type {HTMLFormElement} */ form) => {
      test.attach(form, () => valuesOf(form, fields));
      form.querySelector("fieldset")?.append(...form.querySelectorAll("[data-field=skipTest], [data-field=lockout]"));
    },
    request: async (/** @type {Values} */ values) => {
      if (edits(values).length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      return { changes: await changes(values), etag: version.etag, allowLockout: values.lockout };
    },
    rebase: (/** @type {Values} */ values) => rebase(version, edits(values), own),
    command: (/** @type {Values} */ values) => [
      "site", "config", "set", ...optionsOf(edits(values)), values.skipTest && "--skip-test",
      values.lockout && "--allow-lockout", optional("etag", version.etag)
    ],
    check: async (/** @type {Values} */ values) =>
      values.skipTest || isEmptyAfter(section, await jsonOf(edits(values))) ? undefined : test.require()
  };
}

/**
 * All sections share one etag. See change.js.
 * @param {Section} section as the form has it; gets the present etag
 * @param {import("./form.js").Edit[]} edits
 * @param {import("./controls.js").Field[]} fields
 */
async function rebase(section, edits, fields) {
  const present = await readSection(section.id) ?? section;
  const valueIn = (/** @type {Section} */ { settings }, /** @type {string} */ path) =>
    settings.filter(({ key }) => key === path).map(({ isSet, values }) => [isSet, values]);
  refuseConflicts(edits.filter(({ path }) => !isSame(valueIn(present, path), valueIn(section, path))), fields);
  const isNewer = present.etag !== section.etag;
  section.etag = present.etag;
  return isNewer;
}

/** @param {Section} section */
export function removeSection(section) {
  const keys = section.settings.filter(({ isSet }) => isSet).map(({ key }) => key);
  return {
    ...guarded(section), title: `Remove “${section.title}”`, verb: "Remove", isGrave: true, done: "Removed.",
    about: "Removes these settings from the site, including their secrets. The defaults apply again.",
    request: (/** @type {Values} */ { lockout }) =>
      ({ changes: keys.map((key) => ({ key })), etag: section.etag, allowLockout: lockout }),
    command: (/** @type {Values} */ { lockout }) =>
      ["site", "config", "unset", ...keys, lockout && "--allow-lockout", optional("etag", section.etag)]
  };
}

/** @param {Machine} status */
export function machineNote({ machine, state, detail }) {
  const name = `${machine.startsWith("brokers/") ? "Broker" : "Gateway"} ${id(machine)}`;
  return sentence(state === "STATE_OVERRIDDEN"
    ? `${name} ignores these settings: ${detail || "its configuration file"} takes precedence`
    : `${name} could not apply these settings${detail && `: ${detail}`}`);
}

/**
 * What all changes of a section share. The box that allows a lockout appears only after the broker has refused one.
 * @param {Section} section
 */
function guarded(section) {
  let isLockout = false;
  return {
    method: "SiteConfigService/UpdateSiteConfig",
    fields: [{ name: "lockout", label: "Allow a lockout", kind: "flag", when: () => isLockout }],
    explain: (/** @type {Failure} */ failure) => {
      isLockout ||= failure.reason === "LOCKOUT";
      return failure.violations.length > 0 || failure.code === "failed_precondition" ? labelled(section, failure) : "";
    },
    warnings: (/** @type {Values} */ values, /** @type {{ warnings: string[] }} */ { warnings }) => [
      ...warnings.map((text) => sentence(withLabels(section, text))),
      ...section.machines.filter(({ state }) => state === "STATE_OVERRIDDEN").map(machineNote)
    ]
  };
}

/**
 * A refusal with the labels of the form in place of keys.
 * @param {Section} section
 * @param {Pick<Failure, "violations" | "message">} failure
 */
function labelled(section, { violations, message }) {
  const faults = violations.map(({ field, description }) =>
    section.settings.some(({ key }) => key === field) ? `${field}: ${description}` : description);
  return withLabels(section, faults.join("; ").replace(/: (?=is |must |requires |conflicts )/g, " ") || message);
}

/**
 * @param {Section} section
 * @param {string} text may name keys, also of other sections
 */
function withLabels({ catalog = [] }, text) {
  return text.replace(/[a-z-]+(?:\.[a-z-]+)+/g, (word) => {
    const setting = catalog.flatMap(({ settings }) => settings).find(({ key }) => key === word);
    return setting ? `“${setting.label}”` : word;
  });
}

/**
 * Whether a change leaves nothing to test.
 * @param {Section} section
 * @param {Values} changed by key
 */
function isEmptyAfter({ settings }, changed) {
  return settings.every(({ key, isSet }) => key in changed ? changed[key].length === 0 : !isSet);
}

/**
 * The broker refuses this too, but in the words of the command line.
 * @param {Section} section
 * @param {Values} changed by key
 */
function requireSecrets({ settings }, changed) {
  for (const { label, boundKeys } of settings.filter(({ key, isSet }) => isSet && !(key in changed))) {
    const cause = settings.find(({ key }) => boundKeys.includes(key) && key in changed);
    if (cause) {
      throw new Objection(`enter “${label}” again, because “${cause.label}” has changed`, "notice");
    }
  }
}

/**
 * @param {Setting} setting
 * @returns {import("./form.js").Part}
 */
function settingPart(setting) {
  const { key, label, help, secret, isSet, advanced } = setting;
  const removal = `${key}:remove`;
  const group = advanced && !isSet ? "Advanced" : undefined;
  const field = {
    name: key, label, hint: help, group, isOptional: true, ...controlFor(setting),
    when: (/** @type {Values} */ values) => !values[removal]
  };
  return {
    fields: [field, ...secret && isSet ? [{ name: removal, label: `Remove “${label}”`, kind: "flag", group }] : []],
    edits: (values) => {
      const texts = values[removal] ? [] : textsOf(setting, values[key]);
      const isUnchanged = !values[removal] && isSame(texts, textsOf(setting, field.value));
      return isUnchanged ? [] : [{ path: key, json: texts, options: argument(setting, texts) }];
    }
  };
}

/**
 * @param {Setting} setting
 * @returns {Partial<import("./controls.js").Field>}
 */
function controlFor({ type, secret, isSet, values, defaultValues, exampleValues, choices }) {
  const value = values.join("\n").replaceAll("\r", "").trim();
  const fallback = defaultValues.length > 0 ? `Default: ${defaultValues.join(", ")}` : "";
  const placeholder = secret && isSet
    ? "Saved. Leave empty to keep it." : fallback || (exampleValues[0] ? `Example: ${exampleValues[0]}` : "Not set");
  const select = (/** @type {string[][]} */ pairs) => ({
    kind: "choice", value,
    choices: [["", fallback ? `Default: ${pairs.find(([one]) => one === defaultValues[0])?.[1]}` : "Default"], ...pairs]
  });
  switch (type) {
    case "TYPE_BOOLEAN": return select([["true", "Yes"], ["false", "No"]]);
    case "TYPE_CHOICE": return select(choices.map((word) => [word, word]));
    case "TYPE_LIST": return { kind: "lines", rows: 2, value, placeholder: `One per line. ${placeholder}` };
    case "TYPE_MULTILINE":
      return { kind: "upload", value, placeholder: secret && isSet ? placeholder : "Paste it, or choose a file." };
    default: return { kind: secret ? "password" : "text", value, placeholder };
  }
}

/**
 * @param {Setting} setting
 * @param {string} input
 */
function textsOf({ type }, input) {
  if (type === "TYPE_LIST") {
    return itemsOf(input);
  }
  return input ? [type === "TYPE_MULTILINE" ? `${input}\n` : input] : [];
}

/**
 * The argument of 'usher site config set'. It never contains a secret.
 * @param {Setting} setting
 * @param {string[]} texts
 */
function argument({ key, type, secret }, texts) {
  if (texts.length === 0) {
    return option("unset", key);
  }
  if (type === "TYPE_MULTILINE") {
    return option("from-file", `${key}=./${key}`);
  }
  return secret ? option("prompt", key) : `${key}=${texts.join(",")}`;
}
