// The site's conditions, as entries of the list of problems.
import { may } from "./caller.js";
import { SETTINGS } from "./contract.js";
import { clock } from "./words.js";
import { dateAndTime } from "./zone.js";

/** @typedef {{ type: string, severity: string, message: string, startTime: number }} Condition */

// The pools' and brokers' own entries say this.
const SHOWN_ELSEWHERE = ["broker-unreachable", "host-lost"];

/** @type {[RegExp, string, string][]} Commands that a page can do as well, with its view and its title. */
const COMMANDS = [
  [/^(site config (?!unset upgrade)|site set-address)/, "settings", "Settings"], [/^backup /, "backups", "Backups"],
  [/^gateway (list|remove)/, "gateways", "Gateways"], [/^host (list|get|trust|remove)/, "hosts", "Hosts"],
  [/^credential list/, "credentials", "Credentials"]
];

/** @type {[RegExp, string][]} The view for a condition whose text has none of those commands. */
const VIEWS = [
  [/^(directory|identity-provider|no-sign-in|settings-not|notifications-|virtual-ip)/, "settings"],
  [/^(host-|power)/, "hosts"], [/^(gateway-|keepalived)/, "gateways"], [/^backup/, "backups"],
  [/^(broker-|disk-|heap-|no-fault|membership|slow-elections|state-diverged|clock)/, "brokers"]
];

/** @param {{ conditions?: Condition[] }} status */
export function conditionTroubles({ conditions = [] }) {
  return conditions
    .filter(({ type }) => !SHOWN_ELSEWHERE.includes(type))
    .map(({ type, severity, message, startTime }) => {
      const { text, view: named = VIEWS.find(([pattern]) => pattern.test(type))?.[1] } = inConsole(message);
      // Only administrators have that page.
      const view = named === "backups" && !may("BackupService/SaveBackup") ? undefined : named;
      return severity === "SEVERITY_CRITICAL"
        ? { level: "bad", text: `${text} (since ${clock(startTime)})`, view }
        : { level: "warning", text, view };
    });
}

/**
 * Names the page, and the field if there is one, in place of a command that the console can do.
 * @param {string} message
 * @returns {{ text: string, view?: string }}
 */
function inConsole(message) {
  // Which role to grant to whom stands only in the commands.
  let view = message.includes("'usher role ") ? "roles" : undefined;
  const text = message.replace(/(run |with |and |see )?'usher ([^']+)'/g, (all, lead = "", command) => {
    const [, page, title] = COMMANDS.find(([pattern]) => pattern.test(command)) ?? [];
    if (!page) {
      return all;
    }
    view ??= page;
    const [, declaration] = Object.entries(SETTINGS).find(([field, { option }]) =>
      field.startsWith("SecuritySettings.") && command.includes(` security.${option}=`)) ?? [];
    if (lead === "with " || lead === "see ") {
      return `${lead === "with " ? "under" : "see"} ${title}`;
    }
    const [, key] = /^site config set (\S+)/.exec(command) ?? [];
    const step = declaration ? `set “${declaration.label}” under` : key ? `set ${key} under` : "go to";
    return `${lead === "and " ? lead : ""}${step} ${title}`;
  });
  return { text: text.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => dateAndTime(Date.parse(time))), view };
}
