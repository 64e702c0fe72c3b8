// Changes of published desktops and applications. See dialog.js.
import { Objection } from "./dialog.js";
import { idField } from "./fields.js";
import { hostWarnings, iconOf } from "./installed.js";
import { ApplicationPicker, INSTALLED_ICON, valuesFrom } from "./picker.js";
import { option } from "./shell.js";
import { base64, id, plain } from "./words.js";

const ALLOW = "FILTER_EFFECT_ALLOW";
const DENY = "FILTER_EFFECT_DENY";
// The id of the one rule that the form writes.
const RULE = "groups";

const ICONS = [
  "desktop", "application", "terminal", "document", "spreadsheet", "presentation", "browser", "mail", "files",
  "picture", "code", "database"
];
const MOST_PNG_BYTES = 16 * 1024;

const NEW = {
  displayName: "", commandLine: "", pools: [], folder: "", state: "STATE_ENABLED", maintenanceMessage: "",
  filterRules: [], defaultEffect: ALLOW, icon: ""
};

// A name as the option --rule takes it.
const inRule = (name) => /^"|[|;]|,.*:/.test(name) ? `"${name.replaceAll('"', '""')}"` : name;

// The options that set each field of a resource.
const OPTIONS = {
  displayName: (text) => option("display-name", text),
  commandLine: (text) => option("command-line", text),
  pools: (pools) => option("pool", pools.map(id).join(",")),
  folder: (folder) => folder ? option("folder", id(folder)) : "--no-folder",
  state: (state) => option("state", plain(state, "STATE_")),
  maintenanceMessage: (text) => option("maintenance-message", text),
  filterRules: ([rule]) =>
    rule ? option("rule", `${RULE}: allow; group=${rule.criteria[0].objects.map(inRule).join("|")}`) : "--no-rules",
  icon: (icon) => option("icon", icon.name ? `./${icon.name}` : icon),
  defaultEffect: (effect) => option("default-rule", plain(effect, "FILTER_EFFECT_"))
};

// The site is {pools, folders}.
export function publish(site) {
  const kinds = [["KIND_DESKTOP", "Desktop"], ["KIND_APPLICATION", "Application"]];
  const all = fields(NEW, site);
  const pool = all.find((field) => field?.name === "pool");
  let picker = { chosen: null };
  return {
    title: "Publish a desktop or application", verb: "Publish", method: "ResourceService/CreateResource",
    done: "Published.",
    fields: [
      { name: "kind", label: "Kind", kind: "choice", choices: kinds }, pool, idField("office"),
      ...all.filter((field) => field !== pool)
    ],
    attach: (form) => picker = new ApplicationPicker(form),
    request: async (values) => {
      const icon = values.icon === INSTALLED_ICON ? await iconOf(picker.chosen) : values.icon;
      const resource = { kind: values.kind, ...await withPicture(changed(NEW, { ...values, icon })) };
      return { resourceId: values.id, resource };
    },
    command: (values) => [
      "resource", "create", values.id,
      picker.chosen ? option("application", picker.chosen.id) : option("kind", plain(values.kind, "KIND_")),
      ...words(changed({ ...NEW, ...valuesFrom(picker.chosen) }, values))
    ],
    warnings: (values) => hostWarnings(changed(NEW, values), picker.chosen)
  };
}

export function edit(resource, site) {
  const { name, etag, state, maintenanceMessage } = resource;
  const states = [
    ["STATE_ENABLED", "Available"], ["STATE_MAINTENANCE", "In maintenance (visible, cannot be opened)"],
    ["STATE_DISABLED", "Hidden"]
  ];
  return {
    title: `Edit ${id(name)}`, verb: "Save", method: "ResourceService/UpdateResource", done: "Saved.",
    about: !groupsOf(resource) && "Its filtering rules cannot be edited here. Use 'usher resource update'.",
    fields: [
      { name: "state", label: "State", kind: "choice", choices: states, value: state },
      {
        name: "maintenanceMessage", label: "Message for users", value: maintenanceMessage, longest: 512,
        isOptional: true, when: (values) => values.state === "STATE_MAINTENANCE"
      },
      ...fields(resource, site)
    ],
    request: async (values) => {
      const changes = await withPicture(changed(resource, values));
      if (Object.keys(changes).length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      return { resource: { name, etag, ...changes }, updateMask: Object.keys(changes).join(",") };
    },
    command: (values) => ["resource", "update", id(name), ...words(changed(resource, values)), option("etag", etag)],
    warnings: (values) => hostWarnings({ ...resource, ...changed(resource, values) })
  };
}

export function withdraw({ name }) {
  return {
    title: `Remove ${id(name)}`, verb: "Remove", method: "ResourceService/DeleteResource", isGrave: true,
    about: "Users will no longer see it. Existing sessions keep running.",
    request: () => ({ name }),
    command: () => ["resource", "delete", id(name), "--yes"]
  };
}

// The groups that alone may use a resource, none for everybody; null where its rules say more than that.
export function groupsOf({ filterRules: [rule, ...others], defaultEffect }) {
  if (!rule) {
    return defaultEffect === DENY ? null : [];
  }
  const [criterion, ...more] = rule.criteria;
  const isPlain = others.length + more.length === 0 && rule.effect === ALLOW && defaultEffect === DENY
    && criterion?.kind === "KIND_GROUP" && !criterion.negated;
  return isPlain ? criterion.objects : null;
}

function fields(resource, { pools, folders }) {
  const choices = (objects, kept) =>
    [...new Set([...objects.map(({ name }) => name), ...kept.filter(Boolean)])].map((name) => [name, id(name)]);
  return [
    { name: "displayName", label: "Display name", value: resource.displayName, longest: 512, isOptional: true },
    {
      name: "commandLine", label: "Command line", value: resource.commandLine, longest: 255,
      hint: "The command to run on the host, such as “libreoffice --writer”.",
      when: ({ kind = resource.kind }) => kind === "KIND_APPLICATION"
    },
    { name: "pool", label: "Pool", kind: "choice", choices: choices(pools, resource.pools), value: resource.pools[0] },
    pools.length > 1 && {
      name: "spare", label: "Overflow pool", kind: "choice", value: resource.pools[1], isOptional: true,
      choices: [["", "None"], ...choices(pools, resource.pools)]
    },
    folders.length > 0 && {
      name: "folder", label: "Folder", kind: "choice", value: resource.folder, isOptional: true,
      choices: [["", "None"], ...choices(folders, [resource.folder])]
    },
    {
      name: "icon", label: "Icon", kind: "choice", value: resource.icon, isOptional: true,
      choices: [
        ["", "Default"], ...ICONS.map((name) => [name, name]),
        ...resource.icon.startsWith("data:") ? [[resource.icon, "Current icon"]] : [], ["file", "Upload a file"]
      ]
    },
    { name: "file", label: "PNG file (up to 16 KiB)", kind: "png", when: ({ icon }) => icon === "file" },
    groupsOf(resource) && {
      name: "groups", label: "Allowed groups", kind: "lines", value: groupsOf(resource).join("\n"),
      isOptional: true, hint: "One group per line. Leave empty to allow everyone."
    }
  ];
}

// The fields of the resource that the values change.
function changed(resource, values) {
  const wanted = {
    ...values,
    commandLine: (values.kind ?? resource.kind) === "KIND_APPLICATION" ? values.commandLine : "",
    pools: [...new Set([values.pool, values.spare, ...resource.pools.slice(2)].filter(Boolean))],
    icon: values.icon === "file" ? values.file : values.icon,
    ...access(resource, values.groups)
  };
  return Object.fromEntries(Object.keys(OPTIONS)
    .filter((field) => field in wanted && JSON.stringify(wanted[field]) !== JSON.stringify(resource[field]))
    .map((field) => [field, wanted[field]]));
}

// Puts the contents of a chosen file in its place.
async function withPicture(changes) {
  const { icon } = changes;
  if (!icon?.name) {
    return changes;
  }
  if (icon.size > MOST_PNG_BYTES) {
    throw new Objection(`the icon is too large (${Math.ceil(icon.size / 1024)} KiB); the limit is 16 KiB`);
  }
  return { ...changes, icon: `data:image/png;base64,${base64(new Uint8Array(await icon.arrayBuffer()))}` };
}

function access(resource, lines) {
  const objects = lines?.split("\n").map((line) => line.trim()).filter(Boolean);
  if (!objects || objects.join("\n") === groupsOf(resource).join("\n")) {
    return {};
  }
  // The command line could not say the same.
  if (objects.some((group) => /[|;]/.test(group))) {
    throw new Objection("enter one group per line; group names cannot contain | or ;");
  }
  const rule = { ruleId: RULE, effect: ALLOW, criteria: [{ kind: "KIND_GROUP", objects }] };
  return objects.length > 0 ? { filterRules: [rule], defaultEffect: DENY } : { filterRules: [], defaultEffect: ALLOW };
}

function words(changes) {
  return Object.entries(changes).map(([field, value]) => OPTIONS[field](value));
}
