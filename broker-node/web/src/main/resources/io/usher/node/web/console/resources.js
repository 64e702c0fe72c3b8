// The published desktops and applications.
import { link } from "./address.js";
import { ask, now } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, state, table } from "./dom.js";
import { checkPrograms, programProblem } from "./missing-programs.js";
import { edit, groupsOf, publish, withdraw } from "./publish.js";
import { count, id, plain, word } from "./words.js";

const LEVELS = { STATE_ENABLED: "good", STATE_MAINTENANCE: "warning" };

const COLUMNS = [
  {
    head: "Name",
    cell: ({ name, displayName }) => [bdi(displayName || id(name)), displayName && element("small", null, id(name))]
  },
  { head: "Kind", cell: ({ kind }) => plain(kind, "KIND_") },
  {
    head: "State",
    cell: (row) => programProblem(row) ?? state(LEVELS[row.state] ?? "notice", word("Resource.State", row.state))
  },
  {
    head: "Pools",
    cell: ({ pools }) =>
      pools.map(id).map((pool, index) => [index > 0 && ", ", element("a", { href: link({ pool }) }, pool)])
  },
  { head: "Folder", kind: "wide", cell: ({ folder }) => id(folder) || "–" },
  { head: "Access", cell: audience }
];

// A list of several pages has megabytes of icons, so it is not read again every few seconds, except after a change.
const KEPT = 60_000;
const SETTLING = 5000;
let lastChange = 0;
addEventListener("changed", () => {
  lastChange = now();
});

export async function read(choice, site, before) {
  if (before?.pages > 1 && now() - before.time < KEPT && before.time > lastChange + SETTLING) {
    checkPrograms(before.resources);
    return before;
  }
  const time = now();
  const [listed, { folders }] = await Promise.all([readAll(), ask("FolderService/ListFolders", { pageSize: 1000 })]);
  checkPrograms(listed.resources);
  return { ...listed, folders, time };
}

// A page ends early when its icons are large.
async function readAll() {
  const resources = [];
  let pages = 0;
  let pageToken = "";
  do {
    const listed = await ask("ResourceService/ListResources", { pageSize: 1000, pageToken });
    resources.push(...listed.resources);
    pageToken = listed.nextPageToken;
    pages++;
  } while (pageToken && resources.length < 1000);
  return { resources, pages, hasMore: pageToken !== "" };
}

export function show({ resources, hasMore, folders }, { pools }) {
  const buttons = offers("ResourceService/UpdateResource",
    (resource) => [offer("Edit", edit(resource, { pools, folders })), offer("Remove", withdraw(resource))]);
  return [
    heading("Published", pools.length > 0 && offer("Publish", publish({ pools, folders }), "primary")),
    element("div", { class: "card" },
      resources.length > 0
        ? table("Published", [...COLUMNS, buttons], resources, ({ name }) => name)
        : remark("Nothing is published yet.", pools.length === 0 && " Add a host first to create a pool."),
      hasMore && remark(`Showing the first ${count(resources.length)}.`))
  ];
}

function audience(resource) {
  const groups = groupsOf(resource);
  if (groups?.length === 0) {
    return resource.folder ? "inherited from folder" : "everyone";
  }
  return groups ? bdi(groups.join(", ")) : "custom rules";
}
