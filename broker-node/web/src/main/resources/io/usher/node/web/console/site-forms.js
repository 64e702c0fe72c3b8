// Changes of the site's general and security settings, and of its address. See dialog.js and form.js.
import { Objection } from "./dialog.js";
import { update } from "./form.js";
import { DURATION, FLAG, LIMIT, SWITCH, TEXT, choice, list, pairs, timeout } from "./kinds.js";
import { timeoutConsequences } from "./pool-form.js";
import { option } from "./shell.js";

/** @typedef {import("./controls.js").Values} Values */

const ADVANCED = { group: "Advanced" };
const DOMAINS = choice("USER_DOMAINS_", { DROP: "Ignored", KEEP: "Part of the name" });

/** @type {import("./kinds.js").Kind<boolean>} */
const REQUIRED = { ...FLAG, options: (flag, isOn) => option(flag, isOn ? "required" : "off") };

/** @type {import("./kinds.js").Kind<number | null>} The start of a day in UTC. */
const END_DATE = {
  control: { kind: "date", isOptional: true, placeholder: "No end" },
  show: (time) => time ? new Date(time).toISOString().slice(0, 10) : "",
  parse: (text) => {
    if (text && !/^[2-9]\d{3}-/.test(text)) {
      throw new Objection("enter the year with four digits", "notice");
    }
    return text ? Date.parse(text) : null;
  },
  json: (time) => time ? new Date(time).toISOString() : undefined,
  options: (flag, time) => option(flag, END_DATE.show(time) || "always")
};

/** @type {import("./form.js").Settings<"Site">} */
const GENERAL = [
  ["displayName", "Site name", TEXT, "display-name"],
  ["maxSessionsPerHost", "Seats per host", LIMIT, "max-sessions-per-host", { placeholder: "250" }],
  ["userSessionLimit", "Sessions per user", LIMIT, "user-session-limit", { placeholder: "No limit" }],
  ["disconnectedTimeout", "Disconnected timeout", timeout("inherit"), "disconnected-timeout",
    { hint: "Logs off a disconnected session after this time, such as 90m, 8h or 2d." }],
  ["lingerTimeout", "Linger timeout", timeout("inherit"), "linger-timeout",
    { hint: "The same for an application session that is disconnected or has no application open." }],
  ["userDomains", "Domains in user names", DOMAINS, "user-domains",
    { ...ADVANCED, hint: "If they are ignored, vera, CORP\\vera and vera@corp.example are one user." }],
  ["domainAliases", "Domain aliases", pairs("alias", "domain", "--no-domain-aliases"), "domain-alias",
    { ...ADVANCED, hint: "Such as “CORP=corp.example”, if domains are part of the name." }],
  ["clientZones", "Client zones", pairs("network", "zone", "--no-client-zones"), "client-zone",
    { ...ADVANCED, hint: "Such as “10.1.0.0/16=east”. Hosts are in a zone by their label “zone”." }],
  ["hostLease", "Host lease", DURATION, "host-lease",
    { ...ADVANCED, hint: "How long a host accepts users without contact to a broker." }],
  ["lostAfter", "Mark a silent host as lost after", DURATION, "lost-after", ADVANCED]
];

const when = (/** @type {Values} */ values) => values.secondFactorRequired;

/** @type {import("./form.js").Settings<"SecuritySettings">} */
const SECOND_FACTOR = [
  ["secondFactorRequired", "Require a second factor", REQUIRED, "second-factor"],
  ["enrollEndTime", "Self-enrollment ends on", END_DATE, "enroll-until",
    { when, hint: "From 00:00 UTC on that day, a user needs a link from the help desk to set up a first factor." }],
  ["secondFactorExemptNetworks", "Exempt networks", list(), "second-factor-exempt",
    { when, hint: "Their clients need no second factor. Such as “10.0.0.0/8”." }],
  ["secondFactorClaims", "Accepted OIDC claims", list(), "second-factor-claims",
    { when, hint: "Claims of your identity provider that count as a second factor, such as “amr=mfa”." }]
];

/** @type {import("./form.js").Settings<"SecuritySettings">} */
const SECURITY = [
  ["signInLifetime", "Sign-in lifetime", DURATION, "sign-in-lifetime", { hint: "From 5m to 30d." }],
  ["signInIdleTimeout", "Sign-in idle timeout", timeout("0s"), "sign-in-idle-timeout"],
  ["accessRecordRetentionDays", "Days to keep the access record", LIMIT, "access-record-retention",
    { isOptional: false }],
  ["portalUrl", "Portal URL", { ...TEXT, parse: (url) => url.replace(/\/$/, "") }, "portal-url",
    { hint: "Used in links to the console and for enrollment, such as https://desk.example.net." }],
  ["strict", "Strict mode", SWITCH, "strict"],
  ["hostAccountRoles", "Give roles to host accounts", SWITCH, "host-account-roles", ADVANCED],
  ["groupsFollowDomains", "Treat groups' domains like users' domains", SWITCH, "groups-follow-domains", ADVANCED],
  ["restrictAuditors", "Show sign-ins only to auditors who are reporters", SWITCH, "restrict-auditors", ADVANCED],
  ["verifyAgentlessHosts", "Verify the certificates of agentless hosts", SWITCH, "verify-agentless-hosts", ADVANCED],
  ["preventLockouts", "Refuse revocations that lock everyone out", SWITCH, "prevent-lockouts", ADVANCED],
  ["closeTunnels", "Disconnect RDP clients when their sign-in ends", SWITCH, "close-tunnels", ADVANCED]
];

/** @param {Values} site */
export function editSite(site) {
  return {
    title: "Edit general settings", method: "SiteService/UpdateSite",
    about: "Pools and hosts can have their own seats and timeouts.",
    ...update("site", site, ["site", "update"], GENERAL),
    verdict: (/** @type {Values} */ answer) => timeoutConsequences(site, answer.site, {})
  };
}

/** @param {Values} before the security settings */
export function editSecondFactor(before) {
  return {
    title: "Edit second-factor settings", method: "SiteService/UpdateSecuritySettings",
    about: "After the password, users enter a code from an authenticator app or use a passkey.",
    ...update("securitySettings", before, ["security", "update"], SECOND_FACTOR),
    warnings: (/** @type {Values} */ after) => [
      when(after) && !when(before) && "Users who are signed in without a second factor, which may include you, must "
        + "sign in again, and their tabs disconnect. A link from 'usher console' keeps working.",
      when(after) && !after.enrollEndTime && "Without an end date, a stolen password is enough to set up the first "
        + "factor of a user who has none."
    ]
  };
}

/** @param {Values} before */
export function editSecurity(before) {
  const hostAccountsCount = (/** @type {Values} */ { strict, hostAccountRoles }) => !strict || hostAccountRoles;
  return {
    title: "Edit security settings", method: "SiteService/UpdateSecuritySettings",
    ...update("securitySettings", before, ["security", "update"], SECURITY),
    warnings: (/** @type {Values} */ after) => [
      hostAccountsCount(before) && !hostAccountsCount(after) && "Users who sign in with a host account lose their "
        + "roles. If you are one of them, you will need a link from 'usher console' to get back in.",
      !hostAccountsCount(before) && hostAccountsCount(after)
        && "Root on any host will be able to create an account that has a role.",
      Number(after.accessRecordRetentionDays) < before.accessRecordRetentionDays
        && "Older events will be deleted from the access record."
    ]
  };
}

/** @param {{ virtualIp: string, loadBalancer: string }} before */
export function setAddress({ virtualIp, loadBalancer }) {
  const kinds = [["virtualIp", "Virtual IP"], ["loadBalancer", "Load balancer"]];
  return {
    title: "Set the shared address", verb: "Save", method: "SharedAddressService/SetSharedAddress", done: "Saved.",
    about: "With one address for all gateways, users keep working when one of them fails.",
    fields: [
      { name: "kind", label: "Kind", kind: "choice", choices: kinds, value: kinds[loadBalancer ? 1 : 0][0] },
      {
        name: "address", label: "Address", value: virtualIp || loadBalancer,
        hint: "An unused IPv4 address in the gateways' subnet, or the name or address of your load balancer."
      }
    ],
    request: (/** @type {Values} */ { kind, address }) => {
      if (address === (kind === "virtualIp" ? virtualIp : loadBalancer)) {
        throw new Objection("no changes yet", "notice");
      }
      return { sharedAddress: { [kind]: address } };
    },
    command: (/** @type {Values} */ { kind, address }) =>
      ["site", "set-address", option(kind === "virtualIp" ? "virtual-ip" : "load-balancer", address)],
    warnings: () => [virtualIp && `Connections to ${virtualIp} will be dropped, which may include this page's.`]
  };
}

export function removeAddress() {
  return {
    title: "Remove the shared address", verb: "Remove", method: "SharedAddressService/RemoveSharedAddress",
    about: "Connections to a virtual IP are dropped. Users then need the address of a single gateway.", isGrave: true,
    request: () => ({}),
    command: () => ["site", "remove-address", "--yes"]
  };
}
