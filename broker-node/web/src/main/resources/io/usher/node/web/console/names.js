// Names for people in place of the API's identities.

/** The organizational units of the certificates that the site issues. */
const UNITS = new Map([
  ["ou:agents", "All hosts"], ["ou:gateways", "All gateways"], ["ou:portals", "All portals"],
  ["ou:brokers", "All brokers"], ["ou:users", "All users with a certificate"]
]);

const KINDS = new Map([
  ["user", "User"], ["group", "Group"], ["cn", "Certificate"], ["ou", "Certificate unit"],
  ["credential", "Credential"], ["local", "Local account"]
]);

/**
 * "admin" of cn:admin, "All portals" of ou:portals. A kind that this release does not know stays as it is.
 * @param {string} identity
 */
export function identityName(identity) {
  return UNITS.get(identity) ?? (identityKind(identity) ? identity.slice(identity.indexOf(":") + 1) : identity);
}

/**
 * Tells the user admin from the group and the certificate of that name; empty if unknown.
 * @param {string} identity
 */
export function identityKind(identity) {
  return KINDS.get(/^(\w+):/.exec(identity)?.[1] ?? "") ?? "";
}

/**
 * For the middle of a sentence: "group staff", "all portals".
 * @param {string} identity
 */
export function identityPhrase(identity) {
  return UNITS.get(identity)?.toLowerCase()
    ?? `${identityKind(identity).toLowerCase()} ${identityName(identity)}`.trimStart();
}
