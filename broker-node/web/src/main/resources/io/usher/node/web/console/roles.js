// Who has which role.
import { link } from "./address.js";
import { ask } from "./api.js";
import { controlIn } from "./controls.js";
import { offer, offers } from "./dialog.js";
import { bdi, card, element, heading, remark, table } from "./dom.js";
import { offerGroups, unknownGroups } from "./groups.js";
import { withLockoutGuard } from "./lockout.js";
import { identityKind, identityName, identityPhrase } from "./names.js";
import { isolated, plain } from "./words.js";

/** @typedef {{ identity: string, role: string }} Grant */
/** @typedef {import("./controls.js").Values} Values */

/** @type {Record<string, string>} What each role is for. */
const PURPOSES = {
  ROLE_OPERATOR: "sessions and hosts, as for a help desk",
  ROLE_REPORTER: "who signed in and used what",
  ROLE_AUDITOR: "reads, and changes nothing",
  ROLE_ADMIN: "everything",
  ROLE_AGENT: "registers a host and reports its sessions",
  ROLE_GATEWAY: "connects users to hosts",
  ROLE_PORTAL: "signs users in"
};

// Machines get their roles when they join.
const MACHINE_ROLES = ["ROLE_AGENT", "ROLE_GATEWAY", "ROLE_PORTAL"];
const ESSENTIAL_ROLES = ["ROLE_ADMIN", ...MACHINE_ROLES];

const ROLES = Object.entries(PURPOSES).filter(([role]) => !MACHINE_ROLES.includes(role))
  .map(([role, purpose]) => [role, `${plain(role, "ROLE_")}: ${purpose}`]);

/** @type {import("./report-rows.js").Column<Grant>[]} */
const COLUMNS = [
  { head: "Name", kind: "quarter", cell: ({ identity }) => bdi(identityName(identity)) },
  { head: "Type", kind: "quarter", cell: ({ identity }) => identityKind(identity) || "–" },
  { head: "Role", cell: ({ role }) => [plain(role, "ROLE_"), element("small", null, PURPOSES[role])] }
];

/** @param {{ page: string }} choice */
export function read({ page }) {
  return ask("RoleService/ListRoleGrants", { pageSize: 100, pageToken: page });
}

/** @param {{ grants: Grant[], nextPageToken: string }} listed */
export function show({ grants, nextPageToken }) {
  const buttons = offers("RoleService/RevokeRole", (/** @type {Grant} */ grant) => offer("Revoke", revokeRole(grant)));
  /** @type {(title: string, rows: Grant[], about?: string) => unknown} */
  const list = (title, rows, about) => rows.length > 0 && card(title, about && remark(about),
    table(title, [...COLUMNS, buttons], rows, (/** @type {Grant} */ { identity, role }) => role + identity));
  return [
    heading("Roles", offer("Grant a role", grantRole(), "primary")),
    grants.length === 0 && element("div", { class: "card" }, remark("No roles have been granted.")),
    list("People and programs", grants.filter(({ role }) => !MACHINE_ROLES.includes(role))),
    list("Machines", grants.filter(({ role }) => MACHINE_ROLES.includes(role)),
      "Hosts, gateways and portals need these roles to work."),
    nextPageToken
      && element("p", null, element("a", { href: link({ view: "roles", page: nextPageToken }) }, "Next page"))
  ];
}

export function grantRole() {
  const kinds = [["group", "Group"], ["user", "User"], ["cn", "Certificate"]];
  // Rarer kinds, such as ou:, are typed before the name.
  const identity = (/** @type {Values} */ { kind, name }) => /^[a-z]+:/.test(name) ? name : `${kind}:${name}`;
  return {
    title: "Grant a role", verb: "Grant", method: "RoleService/GrantRole",
    about: "Groups and users are those who sign in at the portal. A login with 'usher login' has a certificate.",
    fields: [
      { name: "kind", label: "Type", kind: "choice", choices: kinds },
      { name: "name", label: "Name", longest: 256 },
      { name: "role", label: "Role", kind: "choice", choices: ROLES, value: "ROLE_OPERATOR" }
    ],
    attach: (/** @type {HTMLFormElement} */ form) =>
      offerGroups(form, "name", () => controlIn(form, "kind").value === "group"),
    request: (/** @type {Values} */ values) => ({ identity: identity(values), role: values.role }),
    command: (/** @type {Values} */ values) => ["role", "grant", plain(values.role, "ROLE_"), identity(values)],
    warnings: (/** @type {Values} */ values) =>
      identity(values).startsWith("group:") ? unknownGroups([identityName(identity(values))]) : []
  };
}

/** @param {Grant} grant */
export function revokeRole({ identity, role }) {
  const change = {
    title: `Revoke ${plain(role, "ROLE_")} from ${isolated(identityPhrase(identity))}`, verb: "Revoke",
    method: "RoleService/RevokeRole", isGrave: true,
    request: () => ({ identity, role }),
    command: () => ["role", "revoke", plain(role, "ROLE_"), identity, "--yes"]
  };
  return ESSENTIAL_ROLES.includes(role) ? withLockoutGuard(change) : change;
}
