// Says in a sentence what an entry of the audit log is about.
import { identityName, identityPhrase } from "./names.js";
import { id, sentence } from "./words.js";

/**
 * @typedef {{ object: string, field: string, before: string, after: string }} Change
 * @typedef {Omit<Change, "field"> & { label: string, setting: string }} Detail
 * @typedef {{ command: string, reverts: string, hasMore: boolean, changes: Change[], details: Detail[] }} Entry
 */

/**
 * By the first word of a command, for those that need no sentence of their own.
 * @type {Record<string, string>}
 */
const VERBS = {
  Add: "added", Create: "created", Delete: "deleted", Disconnect: "disconnected", End: "ended", Found: "founded",
  Move: "moved", Register: "registered", Remove: "removed", Set: "set", Update: "changed"
};

/** @type {Record<string, string>} */
const LOGON_CONTROLS = { ENABLED: "enabled", DRAIN: "drained", DRAIN_UNTIL_RESTART: "drained", DISABLED: "disabled" };

/** @type {Record<string, string>} */
const POWER_STATES = { STARTING: "started", STOPPING: "stopped", RESETTING: "reset" };

/** @type {Record<string, string>} */
const ACTIONS = {
  MESSAGE: "sent a message to users on", LOG_OFF: "requested a log-off on", DISCONNECT: "requested a disconnect on",
  RESET: "requested a session reset on", REBOOT: "requested a restart of"
};

/** @type {Record<string, (entry: Entry) => string>} */
const SENTENCES = {
  ChangeSettings: () => "applied several settings at once",
  ControlHostLogons: logonControl,
  ControlHostPower: (entry) =>
    `${POWER_STATES[value(entry, "power")] ?? "asked for a change of power on"} ${things(entry, "hosts/")}`,
  ControlPoolLogons: logonControl,
  CreateBinding: (entry) => `assigned ${things(entry, "hosts/")} to ${owner(entry)}`,
  CreateJoinToken: (entry) => `created ${token(entry)}`,
  DeleteBinding: (entry) => `took ${things(entry, "hosts/")} from ${owner(entry)}`,
  EndJobs: (entry) => `asked to end the jobs of ${value(entry, "jobsOf")} on ${things(entry, "hosts/")}`,
  GrantRole: (entry) => `granted the role ${value(entry, "role").toLowerCase()} to ${grantee(entry)}`,
  PromoteBroker: () => "asked for a change of the primary",
  RaiseFeatureLevel: () => "raised the site's feature level",
  RecordLead: (entry) => `broker ${name(entry, "brokers/")} became the primary`,
  ResumePool: (entry) => `resumed ${things(entry, "pools/")}`,
  RedeemJoinToken: (entry) => `enrolled ${value(entry, "joined") || "a machine or user"}`,
  RequestActions: (entry) =>
    `${ACTIONS[value(entry, "action").split(" ")[0]] ?? "requested an action on"} ${things(entry, "hosts/")}`,
  ResetSecondFactors: (entry) => `reset the second factors of ${name(entry, "users/")}`,
  RevokeCertificates: (entry) => value(entry, "revoked").startsWith("key:") ? "logged out of the command line"
    : `revoked the certificates of ${identityName(name(entry, "certificates/"))}`,
  RevokeCredential: (entry) => `revoked credential ${name(entry, "credentials/")}`,
  RevokeJoinToken: (entry) => `revoked ${token(entry)}`,
  RevokeRole: (entry) => `revoked the role ${value(entry, "role").toLowerCase()} from ${grantee(entry)}`,
  RotateCredential: (entry) => `rotated credential ${name(entry, "credentials/")}`,
  RunScheduleStep: (entry) => `ran a step of ${things(entry, "schedules/")}`,
  CreateSignIn: (entry) => `recognized a renamed account as ${name(entry, "users/")}`,
  AdoptDomain: () => "told the site the domain of its accounts",
  SetLogTime: () => "corrected the site's clock",
  SignOutUser: (entry) => `signed out ${name(entry, "users/")}`,
  StandIn: () => "a standby broker took an absent one's place",
  StartRotation: () => "started to replace the CA",
  UnlockSignIn: (entry) => `unlocked the sign-in of ${name(entry, "users/")}`
};

/**
 * "Changed pool office". The command of a later release is spelled out.
 * @param {Entry} entry
 */
export function described(entry) {
  const [verb, ...nouns] = entry.command.split(/(?=[A-Z])/);
  const noun = nouns.join(" ").toLowerCase();
  // A command also changes other objects than the one that it names, such as the sessions of a removed host.
  const object = entry.changes.map((change) => thing(change.object)).find((text) => text.startsWith(`${noun} `));
  const text = SENTENCES[entry.command]?.(entry) ?? `${VERBS[verb] ?? verb} ${object ?? noun}`;
  return entry.reverts ? `Undid a change: ${text}` : sentence(text).slice(0, -1);
}

/**
 * Why a change of settings has no Undo; empty for other commands, of which nobody expects one.
 * @param {Entry} entry
 */
export function whyNoUndo({ command, changes }) {
  if (changes.length > 0 && /^(Update|Delete)(Resource|Folder|Pool|Site)$/.test(command)) {
    return "No undo: the earlier settings were too large to keep, as with an uploaded icon or many rules.";
  }
  if (/^(Update|Delete)Schedule$/.test(command)) {
    return "No undo: the schedule had begun, or was too large to keep.";
  }
  return /^Update(SiteConfig|SecuritySettings|Branding)$/.test(command) ? "No undo: set the old value again." : "";
}

/**
 * Whether the fields add to the sentence. Those of an object that came or went would fill the page.
 * @param {Entry} entry
 */
export function isAboutFields({ command, changes }) {
  return changes.length > 0
    && !/^(Create|Delete|Add|Re[cdgmqsv]|Rotate|Found|Grant|Disconnect|End|SignOut|Unlock)/.test(command);
}

/**
 * "notification rule full" of notificationRules/full.
 * @param {string} object
 */
export function thing(object) {
  const [kind, ...rest] = object.split("/");
  const words = kind.replace(/[A-Z]/g, " $&").toLowerCase();
  return rest.length === 0 ? words : `${words.replace(/s$/, "")} ${rest.join("/")}`;
}

/**
 * The objects of one kind: "host h1", or "3 hosts".
 * @param {Entry} entry
 * @param {string} prefix
 */
function things({ changes, hasMore }, prefix) {
  const all = [...new Set(changes.map(({ object }) => object).filter((object) => object.startsWith(prefix)))];
  const kind = prefix.slice(0, -1);
  if (hasMore || all.length === 0) {
    return all.length > 1 ? `${all.length} or more ${kind}` : `one or more ${kind}`;
  }
  return all.length === 1 ? thing(all[0]) : `${all.length} ${kind}`;
}

/** @type {(entry: Entry, prefix: string) => string} */
function name({ changes }, prefix) {
  return changes.find(({ object }) => object.startsWith(prefix))?.object.slice(prefix.length) ?? "(not recorded)";
}

/**
 * The new value of a field, or else the one that it lost.
 * @type {(entry: Entry, wanted: string) => string}
 */
function value({ changes }, wanted) {
  const change = changes.find(({ field }) => field === wanted);
  return change ? change.after || change.before : "";
}

/** @param {Entry} entry */
function owner({ details }) {
  const { before = "", after = "" } = details.find(({ label }) => label === "Owner") ?? {};
  return [after, before].find((name) => name && name !== "none") ?? "its owner";
}

/** @param {Entry} entry */
function grantee(entry) {
  return identityPhrase(name(entry, "roles/"));
}

/** @param {Entry} entry */
function logonControl(entry) {
  return `${LOGON_CONTROLS[value(entry, "logonControl")] ?? "set the logons of"} ${things(entry, "hosts/")}`;
}

/** @param {Entry} entry */
function token(entry) {
  const [purpose, user, pool] = ["purpose", "user", "pool"].map((field) => value(entry, field));
  return `a join token for ${user ? `user ${user}` : `${purpose.toLowerCase()}s`}${pool && ` of pool ${id(pool)}`}`;
}
