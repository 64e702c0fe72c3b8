// Names for people in place of the API's identities and field names.
import { durationText } from "./kinds.js";

/** The organizational units of the certificates that the site issues. */
const UNITS = new Map([
  ["ou:agents", "All hosts"], ["ou:gateways", "All gateways"], ["ou:portals", "All portals"],
  ["ou:brokers", "All brokers"], ["ou:users", "All users with a certificate"]
]);

const KINDS = new Map([
  ["user", "User"], ["group", "Group"], ["cn", "Certificate"], ["ou", "Certificate unit"],
  ["credential", "Credential"], ["local", "Local account"]
]);

/** Fields whose label in the forms is not their name spelled out. */
const FIELDS = new Map([
  ["color", "Colour"], ["method", "Load balancing"], ["maxSessionsPerHost", "Seats per host"],
  ["maxSessions", "Seats"], ["logonControl", "Logons"], ["defaultEffect", "Default access"], ["filter", "Access"],
  ["otherwise", "If no rule matches"]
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

/**
 * "Sign-in notice" of settings.signInNotice.
 * @param {string} path
 */
export function fieldName(path) {
  return path.replace(/^settings\./, "").split(".").map((field) => FIELDS.get(field) ?? spelledOut(field)).join(" › ");
}

/**
 * "drain until restart" of DRAIN_UNTIL_RESTART, "12h" of 43200000ms. Other fields may hold a user's text, which stays
 * as it is.
 * @param {string} path
 * @param {string} value
 */
export function valueName(path, value) {
  if (path === "owner") {
    return value.replace(/^{ownerMode=(\w+) ownerName=(.*)}$/, (all, mode, name) => `${mode.toLowerCase()} ${name}`);
  }
  if (/(timeout|lifetime|lease|after|delay|hold|unused)$/i.test(path) && /^\d+ms$/.test(value)) {
    return durationText(Number.parseInt(value, 10) / 1000);
  }
  if (/[^s]s$/.test(path) && /^\[.*(]|\.\.\.)$/s.test(value)) {
    return listText(value.replace(/^\[|]$/g, "")) || "none";
  }
  const isConstant = /(^|\.)(logonControl|method|state|kind|power|measure|secondFactor|otherwise|\w*[eE]ffect)$/
    .test(path);
  return isConstant && /^[A-Z_]+$/.test(value) ? value.toLowerCase().replaceAll("_", " ") : value;
}

/**
 * Writes the items of a list as the forms take them. The brokers cut a long one off, so it cannot be parsed as a whole.
 * @param {string} items
 */
function listText(items) {
  const word = (/** @type {string} */ constant) => constant.toLowerCase().replaceAll("_", "-");
  if (items.startsWith("{id=")) {
    return items.replace(/(?:, )?{kind=(\w+) negated=(\w+) objects=\[(.*?)(?:]}|$)/g, (all, kind, negated, objects) =>
      `; ${negated === "true" ? "not " : ""}${word(kind)}=${objects.replaceAll(", ", "|")}`)
      .replace(/{id=(\S+) effect=(\w+) criteria=\[/g, (all, id, effect) => `${id}: ${word(effect)}`)
      .replaceAll("]}", "").replace(/(, )?{(id|kind)=.*$/, " …");
  }
  return /^[A-Z_, ]+$/.test(items) ? word(items) : items.replace(/{\w+=([^\s{}]*) \w+=([^\s{}]*)}/g, "$1=$2");
}

/** @param {string} field */
function spelledOut(field) {
  const words = field.replace(/[A-Z]/g, " $&").replaceAll("-", " ").toLowerCase().trim()
    .replace(/\bsign (in|out)/g, "sign-$1")
    .replace(/\b(acme|ca|cpu|dn|id|ip|nla|oidc|rdp|smtp|tls|totp|url)\b/g, (short) => short.toUpperCase());
  return words.charAt(0).toUpperCase() + words.slice(1);
}
