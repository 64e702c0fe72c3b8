// The second factors of a user, and their reset. See dialog.js.
import { isInPortal } from "./address.js";
import { ask, now } from "./api.js";
import { Objection, copyable, offer } from "./dialog.js";
import { actions, bdi, card, element, remark, state } from "./dom.js";
import { option } from "./shell.js";
import { base64, clock, isolated, many } from "./words.js";

/**
 * @typedef {{ totp: boolean, passkeys: number, wrongCodes: number, unlockTime: number | null,
 *   linkExpireTime: number | null }} Enrolled
 * @typedef {{ own?: Enrolled, isRequired: boolean, mayEnroll: boolean, portalUrl: string }} Factors
 */

const SECRET_BYTES = 32;

/**
 * @param {string} user
 * @returns {Promise<Factors>}
 */
export async function readFactors(user) {
  const [{ users: [own] }, { securitySettings, effectivePortalUrl }] = await Promise.all([
    ask("SecondFactorService/ListSecondFactors", { user }), ask("SiteService/GetSecuritySettings")
  ]);
  const { secondFactorRequired, enrollEndTime, portalUrl } = securitySettings;
  return {
    own, isRequired: secondFactorRequired, mayEnroll: !own && (!enrollEndTime || enrollEndTime > now()),
    portalUrl: portalUrl || (isInPortal() ? location.origin : effectivePortalUrl)
  };
}

/** @param {{ totp: boolean, passkeys: number }} enrolled */
export function factorText({ totp, passkeys }) {
  return [totp && "Authenticator app", passkeys > 0 && many(passkeys, "passkey")].filter(Boolean).join(", ") || "None";
}

/**
 * @param {Factors} factors
 * @param {string} user
 */
export function factorCard(factors, user) {
  const { own, isRequired, portalUrl } = factors;
  const problem = factorProblem(factors);
  return card("Second factor",
    element("p", null, own ? factorText(own) : "None"),
    problem && element("p", null, state("warning", problem)),
    own?.linkExpireTime && remark(`An unused enrollment link is valid until ${clock(own.linkExpireTime)}.`),
    !isRequired && remark("This site does not require a second factor."),
    actions(offer("Reset second factor", resetFactors(user, portalUrl))));
}

/** @param {Factors} factors */
function factorProblem({ own, isRequired, mayEnroll }) {
  if (own?.unlockTime) {
    return `Codes are refused until ${clock(own.unlockTime)}, after ${many(own.wrongCodes, "wrong code")}.`;
  }
  return isRequired && !mayEnroll && !own?.totp && !own?.passkeys && !own?.linkExpireTime
    && "The user needs an enrollment link to set one up. A reset creates the link.";
}

/**
 * @param {string} user
 * @param {string} portalUrl empty if it is unknown
 */
export function resetFactors(user, portalUrl) {
  // That of the latest request, which is the one that the dialog sends.
  let enrollmentLink = "";
  return {
    title: `Reset second factor of ${isolated(user)}`, verb: "Reset", isGrave: true,
    method: "SecondFactorService/ResetSecondFactors",
    about: "Removes the user's authenticator app and passkeys, signs the user out, and creates an enrollment link. "
      + "Verify the caller's identity first.",
    fields: [{ name: "url", label: "Portal address", value: portalUrl, hint: "Where the user opens the portal." }],
    request: (/** @type {{ url: string }} */ { url }) => {
      const linkSecret = base64(crypto.getRandomValues(new Uint8Array(SECRET_BYTES)))
        .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
      enrollmentLink = `${originOf(url)}/#enroll=${linkSecret}`;
      return { user, linkSecret };
    },
    command: (/** @type {{ url: string }} */ { url }) =>
      ["second-factor", "reset", option("url", originOf(url)), "--yes", "--", user],
    result: () => [
      element("p", null, "Send this link to ", bdi(user), ". It is shown only now."),
      copyable(enrollmentLink),
      remark("It works once, for three days, together with the user's password.")
    ]
  };
}

/** @param {string} url */
function originOf(url) {
  if (!/^https?:\/\/[^\s/?#@]+\/?$/.test(url)) {
    throw new Objection("enter the portal's address without a path, such as https://desk.example.net");
  }
  return url.replace(/\/$/, "");
}
