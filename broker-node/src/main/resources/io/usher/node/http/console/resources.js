// The published desktops and applications.
import { link } from "./address.js";
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, state, table } from "./dom.js";
import { edit, groupsOf, publish, withdraw } from "./publish.js";
import { id, plain, word } from "./words.js";

const LEVELS = { STATE_ENABLED: "good", STATE_MAINTENANCE: "warning" };

const COLUMNS = [
  {
    head: "Name",
    cell: ({ name, displayName }) => [bdi(displayName || id(name)), displayName && element("small", null, id(name))]
  },
  { head: "Kind", cell: ({ kind }) => plain(kind, "KIND_") },
  { head: "State", cell: (row) => state(LEVELS[row.state] ?? "notice", word("Resource.State", row.state)) },
  {
    head: "Pools",
    cell: ({ pools }) =>
      pools.map(id).map((pool, index) => [index > 0 && ", ", element("a", { href: link({ pool }) }, pool)])
  },
  { head: "Folder", kind: "wide", cell: ({ folder }) => id(folder) || "–" },
  { head: "For", cell: audience }
];

export async function read() {
  const [listed, { folders }] = await Promise.all([
    ask("ResourceService/ListResources", { pageSize: 1000 }), ask("FolderService/ListFolders", { pageSize: 1000 })
  ]);
  return { listed, folders };
}

export function show({ listed, folders }, { pools }) {
  const buttons = offers("ResourceService/UpdateResource",
    (resource) => [offer("Edit", edit(resource, { pools, folders })), offer("Remove", withdraw(resource))]);
  return [
    heading("Published", pools.length > 0 && offer("Publish", publish({ pools, folders }), "primary")),
    element("div", { class: "card" },
      listed.resources.length > 0
        ? table("Published", [...COLUMNS, buttons], listed.resources, ({ name }) => name)
        : remark("Nothing is published yet.", pools.length === 0 && " That needs a pool, which the first host brings."),
      listed.nextPageToken && remark("These are the first 1,000."))
  ];
}

function audience(resource) {
  const groups = groupsOf(resource);
  if (groups?.length === 0) {
    return resource.folder ? "as its folder" : "everybody";
  }
  return groups ? bdi(groups.join(", ")) : "by its rules";
}
