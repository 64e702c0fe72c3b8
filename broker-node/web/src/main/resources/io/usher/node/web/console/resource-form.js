// Changes of published desktops and applications. See dialog.js and form.js.
import { AVAILABILITY, EVERYONE, access, accessWarnings, attachAccess, idleRules } from "./access-form.js";
import { controlIn, valuesOf } from "./controls.js";
import { declared, others } from "./declared.js";
import { idField } from "./fields.js";
import { isSame, jsonOf, optionsOf, partOf, update } from "./form.js";
import { IMAGE_TYPES, pngDataUrl } from "./image.js";
import { hostWarnings, iconOf } from "./installed.js";
import { choice, namesOf, reference } from "./kinds.js";
import { ApplicationPicker, INSTALLED_ICON, valuesFrom } from "./picker.js";
import { ICONS } from "./resource-icons.js";
import { option } from "./shell.js";
import { id, plain } from "./words.js";

/** @typedef {import("./controls.js").Values} Values */
/** @typedef {import("./form.js").Part} Part */
/** @typedef {{ pools: { name: string }[], folders: { name: string }[] }} Site */
/**
 * @typedef {import("./access-form.js").Filter & { name: string, kind: string, displayName: string, folder: string,
 *   commandLine: string, pools: string[], icon: string, blockedTransfers: string[] }} Resource
 */

const NEW = {
  ...EVERYONE, name: "", kind: "", displayName: "", commandLine: "", pools: [], folder: "", icon: "",
  blockedTransfers: [], requiredLabels: [], preferredLabels: []
};

const ADVANCED = declared("Resource", {
  blockedTransfers: { group: "Clipboard and files" },
  multipleMonitors: { group: "Devices" }, microphone: { group: "Devices" },
  concurrentUserLimit: { group: "Licences" }, overConcurrentUserLimit: { group: "Licences" },
  requiredLabels: { group: "Host labels", hint: "A host must have all of them, such as “gpu=yes, zone=east”." },
  preferredLabels: { group: "Host labels", hint: "In order of preference." },
  preferClientZone: { group: "Host labels" }
});

/** @param {Site} site */
export function publish(site) {
  /** @type {Pick<ApplicationPicker, "chosen">} */
  let picker = { chosen: null };
  const all = partOf(NEW, settings(NEW, site)).fields;
  const fields = [
    { name: "kind", label: "Kind", ...choice("KIND_", { DESKTOP: "Desktop", APPLICATION: "Application" }).control },
    ...all.filter(({ name }) => name === "pool"), idField("office"), ...all.filter(({ name }) => name !== "pool")
  ];
  const edits = (/** @type {Resource} */ base, /** @type {Values} */ values) =>
    partOf(base, settings(base, site)).edits({ ...values, displayName: values.displayName || defaultName(values) });
  return {
    title: "Publish a desktop or application", verb: "Publish", method: "ResourceService/CreateResource",
    done: "Published.", fields,
    attach: (/** @type {HTMLFormElement} */ form) => {
      picker = new ApplicationPicker(form);
      attachAccess(form);
      form.addEventListener("input", () => {
        controlIn(form, "displayName").placeholder = defaultName(valuesOf(form, fields));
      });
    },
    request: async (/** @type {Values} */ values) => {
      const icon = picker.chosen && values.icon === INSTALLED_ICON ? await iconOf(picker.chosen) : values.icon;
      const resource = { kind: values.kind, ...await jsonOf(edits(NEW, { ...values, icon })) };
      return { resourceId: values.id, resource };
    },
    command: (/** @type {Values} */ values) => [
      "resource", "create", values.id,
      picker.chosen ? option("application", picker.chosen.id) : option("kind", plain(values.kind, "KIND_")),
      ...optionsOf(edits({ ...NEW, ...valuesFrom(picker.chosen) }, values))
    ],
    verdict: (/** @type {{ resource: Resource }} */ answer) => consequences(NEW, answer.resource),
    warnings: async (/** @type {Values} */ values, /** @type {{ resource: Resource }} */ answer) =>
      [...await accessWarnings(answer.resource), ...await hostWarnings(answer.resource, picker.chosen)]
  };
}

/**
 * @param {Resource} resource
 * @param {Site} site
 */
export function edit(resource, site) {
  const words = ["resource", "update", id(resource.name)];
  return {
    title: `Edit ${id(resource.name)}`, method: "ResourceService/UpdateResource", attach: attachAccess,
    ...update("resource", resource, words, [...AVAILABILITY, ...settings(resource, site)]),
    verdict: (/** @type {{ resource: Resource }} */ answer) => consequences(resource, answer.resource),
    warnings: async (/** @type {Values} */ values, /** @type {{ resource: Resource }} */ answer) =>
      [...await accessWarnings(answer.resource), ...await hostWarnings(answer.resource)]
  };
}

/** @param {{ name: string }} resource */
export function withdraw({ name }) {
  return {
    title: `Remove ${id(name)}`, verb: "Remove", method: "ResourceService/DeleteResource", isGrave: true,
    about: "Users will no longer see it. Existing sessions keep running.",
    request: () => ({ name }),
    command: () => ["resource", "delete", id(name), "--yes"]
  };
}

/**
 * “Time sheets” for time-sheets. A tile already says that it is a desktop, so the id "desktop" gets its pool's name.
 * @param {Values} values
 */
function defaultName(values) {
  const name = (values.id === "desktop" ? `${id(values.pool)} desktop` : values.id).replaceAll("-", " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/**
 * @param {Resource} resource
 * @param {Site} site
 */
function settings(resource, { pools, folders }) {
  /** @type {import("./form.js").Entry[]} */
  const listed = [
    ...declared("Resource", {
      displayName: {},
      commandLine: {
        isOptional: false, hint: "The command to run on the host, such as “libreoffice --writer”.",
        when: ({ kind = resource.kind }) => kind === "KIND_APPLICATION"
      }
    }),
    poolsPart(resource.pools, namesOf(pools, resource.pools)),
    ["folder", "Folder", reference(folders, resource.folder), "folder", { when: () => folders.length > 0 }],
    iconPart(resource.icon), access(resource), ...ADVANCED
  ];
  return [...listed, ...others("Resource", [...listed, ...AVAILABILITY])];
}

/**
 * Edits the first two pools, and keeps any further ones.
 * @param {string[]} before
 * @param {string[][]} all
 * @returns {Part}
 */
function poolsPart(before, all) {
  return {
    fields: [
      { name: "pool", label: "Pool", kind: "choice", choices: all, value: before[0] },
      {
        name: "spare", label: "Overflow pool", kind: "choice", value: before[1], isOptional: true,
        choices: [["", "None"], ...all], when: () => all.length > 1
      }
    ],
    edits: ({ pool, spare }) => {
      const json = [...new Set([pool, spare, ...before.slice(2)].filter(Boolean))];
      return isSame(json, before) ? [] : [{ path: "pools", json, options: option("pool", json.map(id).join(",")) }];
    }
  };
}

/**
 * @param {string} before
 * @returns {Part}
 */
function iconPart(before) {
  return {
    fields: [
      {
        name: "icon", label: "Icon", kind: "choice", value: before, isOptional: true,
        choices: [
          ["", "Default"], ...ICONS.map((name) => [name, name]),
          ...before.startsWith("data:") ? [[before, "Current icon"]] : [], ["file", "Upload a file"]
        ]
      },
      {
        name: "file", label: "Image file (PNG or JPEG)", kind: "file", accept: IMAGE_TYPES,
        when: ({ icon }) => icon === "file"
      }
    ],
    edits: ({ icon, file }) => {
      const [json, text] = icon === "file" ? [() => pngDataUrl(file, "icon"), `./${file.name}`] : [icon, icon];
      return icon === before ? [] : [{ path: "icon", json, options: option("icon", text) }];
    }
  };
}

/**
 * @param {Resource} before
 * @param {Resource} after
 */
function consequences(before, after) {
  return [
    ...idleRules(after),
    before.blockedTransfers.length === 0 && after.blockedTransfers.length > 0
      && "It will open only in a browser tab, because the portal enforces the blocks. They also hold for the other "
      + "resources of its pools."
  ];
}
