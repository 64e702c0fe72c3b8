// The pages of the console, and the sidebar that links to them.
import { seesActivity } from "./activity.js";
import { link } from "./address.js";
import * as audit from "./audit.js";
import * as backups from "./backups.js";
import * as branding from "./branding.js";
import * as brokers from "./brokers.js";
import { may } from "./caller.js";
import * as credentials from "./credentials.js";
import { element } from "./dom.js";
import * as found from "./found.js";
import * as gateways from "./gateways.js";
import * as hosts from "./hosts.js";
import * as notifications from "./notifications.js";
import * as overview from "./overview.js";
import * as owners from "./owners.js";
import * as poolSettings from "./pool-settings.js";
import * as reports from "./reports.js";
import * as resources from "./resources.js";
import * as roles from "./roles.js";
import * as schedules from "./schedules.js";
import * as sessions from "./sessions.js";
import * as settings from "./settings.js";
import { symbol } from "./symbols.js";
import * as users from "./users.js";

/** @typedef {{ label: string, page: object, isOffered?: () => boolean }} Entry */

/** @type {Record<string, Record<string, Entry>>} */
const GROUPS = {
  Monitor: {
    "": { label: "Overview", page: overview },
    sessions: { label: "Sessions", page: sessions },
    users: { label: "Users", page: users, isOffered: seesActivity },
    reports: { label: "Reports", page: reports },
    notifications: { label: "Notifications", page: notifications },
    changes: { label: "Audit log", page: audit, isOffered: () => may("AuditService/ListAuditEntries") }
  },
  Desktops: {
    hosts: { label: "Hosts", page: hosts },
    pools: { label: "Pools", page: poolSettings },
    owners: { label: "Dedicated hosts", page: owners },
    published: { label: "Published", page: resources },
    schedules: { label: "Schedules", page: schedules }
  },
  Site: {
    settings: { label: "Settings", page: settings },
    brokers: { label: "Brokers", page: brokers },
    gateways: { label: "Gateways", page: gateways },
    roles: { label: "Roles", page: roles },
    credentials: { label: "Credentials", page: credentials },
    branding: { label: "Branding", page: branding },
    backups: { label: "Backups", page: backups, isOffered: () => may("BackupService/SaveBackup") }
  }
};

/** @type {Record<string, Entry>} By the value of "view" in the address. */
const PAGES = Object.assign({}, ...Object.values(GROUPS));

/** @param {string | null} current the view that is shown; null for none of these */
export function navigation(current) {
  return Object.entries(GROUPS).map(([group, entries]) => element("div", { role: "group", "aria-label": group },
    Object.entries(entries).filter(([, { isOffered }]) => isOffered?.() ?? true).map(([view, { label }]) =>
      element("a", { href: link({ view }), "data-view": view, "aria-current": view === current && "page" },
        symbol(view || "overview"), label))));
}

/**
 * The page for an address. Addresses with the same place differ only in filters, order or paging.
 * @param {import("./paging.js").Choice} choice
 */
export function routeOf({ site, view: wanted, pool, find }) {
  const view = pool && wanted !== "sessions" ? "hosts" : Object.hasOwn(PAGES, wanted) ? wanted : "";
  return { view: find ? null : view, page: find ? found : PAGES[view].page, place: JSON.stringify([site, view, find]) };
}

/** @param {string | null} view */
export function markCurrent(view) {
  document.querySelector("#pages [aria-current]")?.removeAttribute("aria-current");
  document.querySelector(`#pages [data-view="${view}"]`)?.setAttribute("aria-current", "page");
}

/** Connects the buttons that expand the sidebar in a narrow window, and that skip it. */
export function attachSidebar() {
  const [button, pages, skip] = ["expand", "pages", "skip"]
    .map((id) => /** @type {HTMLElement} */ (document.getElementById(id)));
  const expand = (/** @type {boolean} */ isOpen) => button.setAttribute("aria-expanded", `${isOpen}`);
  button.onclick = () => expand(button.getAttribute("aria-expanded") === "false");
  pages.onclick = () => expand(false);
  addEventListener("hashchange", () => expand(false));
  skip.onclick = () => /** @type {HTMLElement | null} */ (document.querySelector("#page h1"))?.focus();
}
