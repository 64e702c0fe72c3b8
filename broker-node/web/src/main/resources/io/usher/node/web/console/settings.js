// The settings of the whole site: its own, those for security, and each section of its configuration.
import { link } from "./address.js";
import { ask } from "./api.js";
import { editBranding } from "./branding.js";
import { may } from "./caller.js";
import { editSection, isConfigured, machineNote, readSections, removeSection } from "./config-form.js";
import { offer } from "./dialog.js";
import { actions, card, element, heading, remark, state } from "./dom.js";
import { facts, moreFacts } from "./facts.js";
import { summaryOf } from "./form.js";
import { withMenu } from "./menu.js";
import { uploadCertificate } from "./portal-certificate.js";
import { editSecondFactor, editSecurity, editSite, removeAddress, setAddress } from "./site-forms.js";
import { many, sentence } from "./words.js";

/** @typedef {{ virtualIp: string, loadBalancer: string }} Address */

export async function read() {
  const [{ site }, { securitySettings }, { branding }, sections] = await Promise.all([
    ask("SiteService/GetSite"), ask("SiteService/GetSecuritySettings"), ask("SiteService/GetBranding"), readSections()
  ]);
  return { site, securitySettings, branding, sections };
}

/**
 * @param {Awaited<ReturnType<typeof read>>} settings
 * @param {{ status: { sharedAddress: Address } }} cluster
 */
export function show({ site, securitySettings, branding, sections }, { status }) {
  return [
    heading("Settings"),
    remark("These apply to the whole site. All machines follow them without a restart."),
    element("div", { class: "settings" },
      formCard("General", editSite(site)), formCard("Security", editSecurity(securitySettings)),
      formCard("Second factor", editSecondFactor(securitySettings)), addressCard(status.sharedAddress),
      formCard("Branding", editBranding(branding)),
      sections.map((section) => section.id === "backups" ? backupsCard(section) : sectionCard(section)))
  ];
}

/**
 * @param {string} title
 * @param {import("./change.js").Change & { fields: import("./controls.js").Field[] }} change
 */
function formCard(title, change) {
  const advanced = summaryOf(change.fields, ({ group }) => group);
  return card(title, actions(offer("Edit", change)), facts(summaryOf(change.fields, ({ group }) => !group)),
    advanced.length > 0 && moreFacts("Advanced", () => advanced));
}

/**
 * Backups have their own page, which asks for the passphrase twice.
 * @param {import("./config-form.js").Section} section
 */
function backupsCard({ title, help }) {
  return may("BackupService/SaveBackup")
    && card(title, remark(help), element("a", { href: link({ view: "backups" }) }, "Open the Backups page"));
}

/** @param {Address} address */
function addressCard(address) {
  const change = setAddress(address);
  const host = address.virtualIp || address.loadBalancer;
  return card("Shared address",
    actions(withMenu([offer(host ? "Edit" : "Set up", change), host && offer("Remove", removeAddress())])),
    host ? facts(summaryOf(change.fields)) : remark(change.about));
}

/** @param {import("./config-form.js").Section} section */
function sectionCard(section) {
  const isSet = isConfigured(section);
  const note = (/** @type {string} */ level, /** @type {string} */ text) => element("p", null, state(level, text));
  const edit = offer(isSet ? "Edit" : "Set up", editSection(section));
  return card(section.title, actions(withMenu([edit, isSet && offer("Remove", removeSection(section))])),
    section.machines.map((one) => note(one.state === "STATE_FAILED" ? "bad" : "warning", machineNote(one))),
    section.settings.map(({ label, error }) => error && note("bad", sentence(`${label}: ${error}`))),
    isSet
      ? facts(section.settings.filter((one) => one.isSet).map((one) => [one.label, valueText(one)]))
      : remark(section.id === "sign-in.host-accounts" ? hostAccountsByDefault(section) : section.help),
    section.id === "portal" && actions(offer("Upload certificate", uploadCertificate())));
}

/** @param {import("./config-form.js").Section} section */
function hostAccountsByDefault({ help, catalog = [] }) {
  const others = catalog.filter(({ id }) => id === "sign-in.directory" || id === "sign-in.oidc");
  const replacement = others.find(isConfigured);
  if (replacement) {
    return `Off, because “${replacement.title}” is set up. Users cannot sign in with their accounts on Linux hosts.`;
  }
  return others.some(({ machines }) => machines.length > 0)
    ? "On, except at gateways whose own file has a directory or an identity provider." : `On. ${help}`;
}

/** @param {import("./config-form.js").Setting} setting */
function valueText({ secret, type, values }) {
  if (secret) {
    return "Saved (never shown)";
  }
  switch (type) {
    case "TYPE_BOOLEAN": return values[0] === "true" ? "Yes" : "No";
    case "TYPE_MULTILINE": return many(values[0].split("-----BEGIN ").length - 1, "certificate");
    default: return values.join(", ");
  }
}
