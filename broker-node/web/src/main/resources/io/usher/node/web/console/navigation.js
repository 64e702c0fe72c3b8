// The pages of the console, and the links to them.
import { link } from "./address.js";
import * as audit from "./audit.js";
import * as backups from "./backups.js";
import * as branding from "./branding.js";
import * as brokers from "./brokers.js";
import { may } from "./caller.js";
import { element } from "./dom.js";
import * as gateways from "./gateways.js";
import * as hosts from "./hosts.js";
import * as notifications from "./notifications.js";
import * as overview from "./overview.js";
import * as poolSettings from "./pool-settings.js";
import * as reports from "./reports.js";
import * as resources from "./resources.js";
import * as roles from "./roles.js";
import * as schedules from "./schedules.js";
import * as sessions from "./sessions.js";

/** @typedef {{ label: string, page: object, needs?: string }} Entry needs is a call that the page cannot do without */

/** @type {Record<string, Record<string, Entry>>} */
const GROUPS = {
  Monitor: {
    "": { label: "Overview", page: overview },
    sessions: { label: "Sessions", page: sessions },
    reports: { label: "Reports", page: reports },
    notifications: { label: "Notifications", page: notifications },
    changes: { label: "Audit log", page: audit, needs: "AuditService/ListAuditEntries" }
  },
  Desktops: {
    hosts: { label: "Hosts", page: hosts },
    pools: { label: "Pools", page: poolSettings },
    published: { label: "Published", page: resources },
    schedules: { label: "Schedules", page: schedules }
  },
  Site: {
    brokers: { label: "Brokers", page: brokers },
    gateways: { label: "Gateways", page: gateways },
    roles: { label: "Roles", page: roles },
    branding: { label: "Branding", page: branding },
    backups: { label: "Backups", page: backups, needs: "BackupService/SaveBackup" }
  }
};

/** @type {Record<string, Entry>} By the value of "view" in the address. */
export const PAGES = Object.assign({}, ...Object.values(GROUPS));

/** @param {string | null} current the view that is shown; null for none of these */
export function navigation(current) {
  return Object.entries(GROUPS).map(([group, entries]) => element("div", { role: "group", "aria-label": group },
    Object.entries(entries).filter(([, { needs }]) => !needs || may(needs)).map(([view, { label }]) =>
      element("a", { href: link({ view }), "aria-current": view === current && "page" }, label))));
}
