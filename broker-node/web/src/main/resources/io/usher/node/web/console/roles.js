// Who has which role.
import { link } from "./address.js";
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { actions, bdi, card, element, heading, remark, table } from "./dom.js";
import { withLockoutGuard } from "./lockout.js";
import { isolated, plain } from "./words.js";

/** @typedef {{ identity: string, role: string }} Grant */

// The roles of people. Machines get theirs when they join.
const ROLES = [
  ["ROLE_OPERATOR", "operator: sessions and hosts, as for a help desk"],
  ["ROLE_REPORTER", "reporter: who signed in and used what"],
  ["ROLE_AUDITOR", "auditor: reads, and changes nothing"],
  ["ROLE_ADMIN", "admin: everything"]
];

const ESSENTIAL_ROLES = ["ROLE_ADMIN", "ROLE_AGENT", "ROLE_GATEWAY", "ROLE_PORTAL"];

/** @param {{ page: string }} choice */
export function read({ page }) {
  return ask("RoleService/ListRoleGrants", { pageSize: 100, pageToken: page });
}

/** @param {{ grants: Grant[], nextPageToken: string }} listed */
export function show({ grants, nextPageToken }) {
  const columns = [
    { head: "Identity", cell: (/** @type {Grant} */ { identity }) => bdi(identity) },
    { head: "Role", cell: (/** @type {Grant} */ { role }) => plain(role, "ROLE_") },
    offers("RoleService/RevokeRole", (/** @type {Grant} */ grant) => offer("Revoke", revokeRole(grant)))
  ];
  return [
    heading("Roles", offer("Grant a role", grantRole())),
    card("Grants",
      grants.length > 0
        ? table("Grants", columns, grants, (/** @type {Grant} */ { identity, role }) => role + identity)
        : remark("No roles have been granted."),
      actions(nextPageToken && element("a", { href: link({ view: "roles", page: nextPageToken }) }, "Next page")))
  ];
}

export function grantRole() {
  return {
    title: "Grant a role", verb: "Grant", method: "RoleService/GrantRole",
    about: "The identity is user:NAME or group:NAME for people who sign in, and cn:NAME for a certificate.",
    fields: [
      { name: "identity", label: "Identity", longest: 256 },
      { name: "role", label: "Role", kind: "choice", choices: ROLES, value: "ROLE_OPERATOR" }
    ],
    request: (/** @type {Grant} */ { identity, role }) => ({ identity, role }),
    command: (/** @type {Grant} */ { identity, role }) => ["role", "grant", plain(role, "ROLE_"), identity]
  };
}

/** @param {Grant} grant */
export function revokeRole({ identity, role }) {
  const change = {
    title: `Revoke ${plain(role, "ROLE_")} from ${isolated(identity)}`, verb: "Revoke", isGrave: true,
    method: "RoleService/RevokeRole",
    request: () => ({ identity, role }),
    command: () => ["role", "revoke", plain(role, "ROLE_"), identity, "--yes"]
  };
  return ESSENTIAL_ROLES.includes(role) ? withLockoutGuard(change) : change;
}
