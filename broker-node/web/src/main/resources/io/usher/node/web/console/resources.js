// The published desktops and applications.
import { ask, now } from "./api.js";
import { checkPrograms } from "./missing-programs.js";

export { show } from "./resource-tables.js";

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
export async function readAll() {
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
