// What is left to do before a new site is ready for real users.
import { link } from "./address.js";
import { ask } from "./api.js";
import { may } from "./caller.js";
import { editSection, isConfigured, readSections } from "./config-form.js";
import { offer } from "./dialog.js";
import { actions, element, remark, state } from "./dom.js";
import { uploadCertificate } from "./portal-certificate.js";
import { editSecondFactor, setAddress } from "./site-forms.js";

/**
 * @typedef {{ siteId: string, hasQuorum: boolean, featureLevel: number, sharedAddress: import("./settings.js").Address,
 *   brokers: { backups: { scheduled: boolean, count: number, lacksPassphrase: boolean } }[] }} Status
 */
/**
 * @typedef {{ sections: import("./config-form.js").Section[], securitySettings: { secondFactorRequired: boolean },
 *   gateways: { portalAddress: string, certificates: { kind: string }[] }[] }} Setup
 */

/** @param {Status} status */
const dismissal = ({ siteId }) => `checklist dismissed ${siteId}`;

/**
 * Null for a caller who could not do the steps, or has dismissed them in this browser.
 * @param {{ status: Status }} site
 * @returns {Promise<Setup | null>}
 */
export async function readChecklist({ status }) {
  if (!status.hasQuorum || !may("SiteConfigService/UpdateSiteConfig") || localStorage.getItem(dismissal(status))) {
    return null;
  }
  const [sections, { securitySettings }, { gateways }] = await Promise.all(
    [readSections(), ask("SiteService/GetSecuritySettings"), ask("GatewayService/ListGateways")]);
  return { sections, securitySettings, gateways };
}

/**
 * Which steps are done, whether in the site or in the files of its machines.
 * @param {Setup} setup
 * @param {Status} status
 */
export function progress({ sections, securitySettings, gateways }, { sharedAddress, brokers }) {
  const portals = gateways.filter(({ portalAddress }) => portalAddress);
  const certificate = portals.length > 0 && portals.every(({ certificates }) =>
    certificates.some(({ kind }) => kind === "KIND_INSTALLED" || kind === "KIND_ACME"));
  const hasName = sections.some(({ settings }) => settings.some(({ key, isSet }) => key === "portal.names" && isSet));
  return {
    address: Boolean(hasName || certificate || sharedAddress.virtualIp || sharedAddress.loadBalancer),
    certificate,
    directory: sections.some((section) => ["sign-in.directory", "sign-in.oidc"].includes(section.id)
      && (isConfigured(section) || section.machines.length > 0)),
    secondFactor: securitySettings.secondFactorRequired,
    backup: brokers.some(({ backups }) => backups.scheduled && backups.count > 0 && !backups.lacksPassphrase)
  };
}

/**
 * @param {Setup | null} setup
 * @param {{ status: Status }} site
 */
export function checklist(setup, { status }) {
  const done = setup ? Object.values(progress(setup, status)) : [];
  const dismiss = () => {
    localStorage.setItem(dismissal(status), "yes");
    dispatchEvent(new Event("changed"));
  };
  return setup && done.includes(false)
    && element("section", { class: "card checklist", "aria-label": "Finish setting up", "data-key": "checklist" },
      element("h2", null, "Finish setting up"),
      actions(element("button", { type: "button", onclick: dismiss }, "Dismiss")),
      remark(`${done.filter(Boolean).length} of ${done.length} done`),
      element("ol", { class: "steps" }, steps(setup, status)));
}

/**
 * @param {Setup} setup
 * @param {Status} status
 */
function steps(setup, status) {
  const done = progress(setup, status);
  const form = (/** @type {string} */ title, /** @type {string} */ key) => setup.sections
    .filter(({ settings }) => settings.some((setting) => setting.key.startsWith(key)))
    .map((section) => offer(title, editSection(section, { title })));
  return [
    step("Address", done.address, "Give users one address for all gateways.",
      [form("Name the portal", "portal.names"), offer("Set the shared address", setAddress(status.sharedAddress))]),
    step("Certificate", done.certificate, "Browsers warn until the portal has a certificate that they trust.",
      [offer("Upload certificate", uploadCertificate()), form("Use ACME", "portal.acme.directory")]),
    step("Directory", done.directory, "Until then, users sign in with their accounts on the hosts.",
      [form("Connect a directory", "sign-in.directory."), form("Use OpenID Connect", "sign-in.oidc.")]),
    step("Second factor", done.secondFactor, "Keep a stolen password from opening a desktop.",
      offer("Set up a second factor",
        { ...editSecondFactor(setup.securitySettings), title: "Set up a second factor" })),
    step("Backup", done.backup, "Be able to restore the whole site.",
      element("a", { href: link({ view: "backups" }) }, "Set a backup passphrase"))
  ];
}

/**
 * @param {string} title
 * @param {boolean} isDone
 * @param {string} reason
 * @param {unknown} buttons
 */
function step(title, isDone, reason, buttons) {
  return element("li", null, element("div", null, element("h3", null, title), !isDone && remark(reason)),
    isDone ? state("good", "done") : actions(buttons));
}
