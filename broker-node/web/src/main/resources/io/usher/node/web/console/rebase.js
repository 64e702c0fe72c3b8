// Lets an open form go on after another person has changed other settings of its object. See change.js.
import { ask } from "./api.js";
import { Objection } from "./dialog.js";

/** @type {Record<string, (name: string) => Promise<any>>} By the field that holds the object. */
const READERS = {
  pool: (name) => ask("PoolService/GetPool", { name }),
  host: (name) => ask("HostService/GetHost", { name }),
  resource: (name) => ask("ResourceService/GetResource", { name }),
  folder: (name) => ask("FolderService/GetFolder", { name }),
  site: () => ask("SiteService/GetSite"),
  securitySettings: () => ask("SiteService/GetSecuritySettings"),
  branding: () => ask("SiteService/GetBranding")
};

/**
 * @param {string} key the field of a request that holds the object
 * @param {string} name
 */
export async function readAgain(key, name) {
  return (await READERS[key](name))[key];
}

/**
 * Objects if there is any edit of a setting that another person has changed too.
 * @param {{ path: string }[]} conflicts
 * @param {import("./controls.js").Field[]} fields
 */
export function refuseConflicts([conflict], fields) {
  if (conflict) {
    const label = fields.find(({ name }) => name === conflict.path)?.label;
    throw new Objection(`someone else has changed ${label ? `“${label}”` : "the same setting"} meanwhile. `
      + "Open the dialog again to see the new value");
  }
}
