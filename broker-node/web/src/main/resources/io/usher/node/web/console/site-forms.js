// Changes of the site's general and security settings, and of its address. See dialog.js and form.js.
import { declared, others } from "./declared.js";
import { Objection } from "./dialog.js";
import { TEXT } from "./kinds.js";
import { option } from "./shell.js";
import { updateSiteObject } from "./site-object.js";

/** @typedef {import("./controls.js").Values} Values */

const ADVANCED = { group: "Advanced" };

/** @type {import("./kinds.js").Kind<number | null>} The start of a day in UTC. */
const END_DATE = {
  control: { kind: "date", isOptional: true, placeholder: "In 14 days" },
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

const GENERAL = declared("Site", {
  displayName: {}, maxSessionsPerHost: {}, userSessionLimit: {},
  disconnectedTimeout: { hint: "Logs off a disconnected session after this time, such as 90m, 8h or 2d." },
  lingerTimeout: { hint: "The same for an application session that is disconnected or has no application open." },
  userDomains: { ...ADVANCED, hint: "Drop: vera and vera@corp.example are one user in the site's own domain." },
  domainAliases: { ...ADVANCED, hint: "Such as “CORP=corp.example”, if domains are part of the name." },
  clientZones: { ...ADVANCED, hint: "Such as “10.1.0.0/16=east”. Hosts are in a zone by their label “zone”." }
});

const when = (/** @type {Values} */ values) => values.secondFactorRequired;

const SECOND_FACTOR = declared("SecuritySettings", {
  secondFactorRequired: {},
  enrollEndTime: {
    as: END_DATE, when,
    hint: "From 00:00 UTC on that day, a user needs a link from the help desk to set up a first factor."
  },
  secondFactorExemptNetworks: { when, hint: "Their clients need no second factor. Such as “10.0.0.0/8”." },
  secondFactorClaims:
    { when, hint: "Claims of your identity provider that count as a second factor, such as “amr=mfa”." }
});

const SECURITY = declared("SecuritySettings", {
  signInLifetime: {}, signInIdleTimeout: {}, accessRecordRetentionDays: {},
  portalUrl: {
    ...ADVANCED, as: { ...TEXT, parse: (url) => url.replace(/\/$/, "") },
    hint: "Only if links must lead elsewhere than to the portal's name, such as https://desk.example.net:8443."
  }
});

/** @param {Values} site */
export function editSite(site) {
  return {
    title: "Edit general settings", method: "SiteService/UpdateSite",
    about: "Pools and hosts can have their own seats and timeouts.",
    ...updateSiteObject("site", site, [...GENERAL, ...others("Site", GENERAL)])
  };
}

/** @param {Values} before the security settings */
export function editSecondFactor(before) {
  return {
    title: "Edit second-factor settings", method: "SiteService/UpdateSecuritySettings",
    about: "After the password, users enter a code from an authenticator app or use a passkey.",
    ...updateSiteObject("security", before, SECOND_FACTOR),
    warnings: (/** @type {Values} */ after) => [
      when(after) && !when(before) && "Users who are signed in without a second factor, which may include you, must "
        + "sign in again, and their tabs disconnect. A link from 'usher console' keeps working.",
      when(after) && !after.enrollEndTime && (when(before) && before.enrollEndTime ? "The present end date stays."
        : "For 14 days, a password is enough to set up a user's first factor.")
    ]
  };
}

/** @param {Values} before */
export function editSecurity(before) {
  return {
    title: "Edit security settings", method: "SiteService/UpdateSecuritySettings",
    ...updateSiteObject("security", before,
      [...SECURITY, ...others("SecuritySettings", [...SECURITY, ...SECOND_FACTOR])]),
    warnings: (/** @type {Values} */ after) => [
      before.hostAccountRoles && !after.hostAccountRoles && "Users who sign in with a host account lose their "
        + "roles. If you are one of them, you will need a link from 'usher console' to get back in."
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
      ["site", "config", "set", `address.${kind === "virtualIp" ? "virtual-ip" : "load-balancer"}=${address}`],
    warnings: () => [virtualIp && `Connections to ${virtualIp} will be dropped, which may include this page's.`]
  };
}

export function removeAddress() {
  return {
    title: "Remove the shared address", verb: "Remove", method: "SharedAddressService/RemoveSharedAddress",
    about: "Connections to a virtual IP are dropped. Users then need the address of a single gateway.", isGrave: true,
    request: () => ({}),
    command: () => ["site", "config", "unset", "address", "--yes"]
  };
}
