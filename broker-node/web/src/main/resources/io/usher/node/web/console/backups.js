// The scheduled backups of each broker, their schedule, and the download of the state.
import { chosen } from "./address.js";
import { Failure, stream } from "./api.js";
import { may } from "./caller.js";
import { editSection, readSection, removeSection } from "./config-form.js";
import { Objection, copyable, offer } from "./dialog.js";
import { bdi, card, element, heading, remark, state, table } from "./dom.js";
import { withMenu } from "./menu.js";
import { commandLine, optional } from "./shell.js";
import { clock, count, many, sentence } from "./words.js";
import { ZONE } from "./zone.js";

/** @typedef {import("./config-form.js").Section} Section */
/** @typedef {import("./controls.js").Values} Values */
/**
 * @typedef {{ broker: string, error: string, backups: { scheduled: boolean, running: boolean, count: number,
 *   latestTime: number, latestFile: string, latestBytes: number, overdue: boolean, error: string,
 *   includesKeys: boolean, omittedFiles: string[] } }} Broker
 */
/**
 * @typedef {{ siteId: string, revision: number, time: number, pools: number, hosts: number, resources: number,
 *   bytes: number, digest: string }} Backup
 */

const PASSPHRASE = "backups.passphrase";
const ENABLED = "backups.enabled";

/** @type {{ head: string, kind?: string, cell: (broker: Broker) => unknown }[]} */
const COLUMNS = [
  { head: "Broker", cell: ({ broker }) => bdi(broker) },
  { head: "State", cell: condition },
  { head: "Latest", cell: ({ backups }) => backups.count > 0 ? clock(backups.latestTime) : "–" },
  { head: "Size", kind: "number", cell: ({ backups }) => backups.count > 0 ? size(backups.latestBytes) : "–" },
  { head: "Backups", kind: "number", cell: ({ error, backups }) => error ? "–" : count(backups.count) },
  { head: "Latest file", cell: ({ backups }) => bdi(backups.latestFile || "–") }
];

/** @type {{ isRunning: boolean, report: unknown }} The latest download in this tab. */
let download = { isRunning: false, report: null };

export async function read() {
  return { section: await readSection("backups") };
}

/**
 * @param {{ section?: Section }} data
 * @param {{ status: { brokers: Broker[] } }} site
 * @param {unknown} choice
 * @param {() => void} redraw
 */
export function show({ section }, { status }, choice, redraw) {
  const onclick = () => download.isRunning || save(redraw);
  return [
    heading("Backups", section && buttons(section)),
    card("Scheduled backups", summary(section),
      table("Backups by broker", COLUMNS, status.brokers, (/** @type {Broker} */ { broker }) => broker),
      remark("These files cannot be downloaded here. Copy them from a broker to a machine outside the site, and keep "
        + "them apart from the passphrase. They include the access record, but not users' files.")),
    restoreCard(),
    card("Download the site's state",
      element("p", null, "The file has pools, hosts, resources, sessions, roles, settings and the audit log, with the "
        + "names and addresses of users. It is not encrypted."),
      element("p", null, state("warning", "It has no keys: not the site's CA, nor the key for authenticator apps. "
        + "By itself, it cannot bring back a site whose brokers are all lost.")),
      may("BackupService/SaveBackup") && element("p", null, element("button",
        { type: "button", "aria-disabled": `${download.isRunning}`, onclick }, "Download backup")),
      element("div", { role: "status" }, download.report),
      remark("Equivalent command"),
      copyable(commandLine(["backup", "save", "site.backup", optional("site", chosen().site)])))
  ];
}

/** @param {Section} section */
function isOff({ settings }) {
  return settings.some(({ key, values }) => key === ENABLED && values[0] === "false");
}

/** @param {Section} section */
function hasPassphrase({ settings }) {
  return settings.some(({ key, isSet }) => key === PASSPHRASE && isSet);
}

/** @param {Section} section */
function buttons(section) {
  if (isOff(section)) {
    const values = { "backups.time-zone": ZONE };
    return offer("Schedule backups", schedule(section, "Schedule backups", values), "primary");
  }
  return withMenu([
    offer("Back up now", backUpNow(), "primary"),
    offer("Change schedule", schedule(section, "Change schedule", {})),
    offer("Turn off", turnOff(section))
  ], 2);
}

/** @param {Section} section */
function turnOff(section) {
  const change = removeSection(section);
  return {
    ...change, title: "Turn off backups", verb: "Turn off", done: "Backups are off.",
    about: "Removes the schedule and its passphrase. Existing backups stay, and still need that passphrase.",
    request: (/** @type {Values} */ values) => {
      const request = change.request(values);
      const others = request.changes.filter(({ key }) => key !== ENABLED);
      return { ...request, changes: [...others, { key: ENABLED, values: ["false"] }] };
    },
    command: () => ["backup", "schedule", "--off"]
  };
}

/**
 * The section's form, with the passphrase twice: a typing error would show only when the site is lost.
 * @param {Section} section
 * @param {string} title
 * @param {Values} proposed
 */
function schedule(section, title, proposed) {
  const change = editSection({ ...section, settings: section.settings.filter(({ key }) => key !== ENABLED) },
    { title, values: proposed });
  const repeated = {
    name: "repeated", label: "Repeat the passphrase", kind: "password",
    when: (/** @type {Values} */ values) => values[PASSPHRASE]
  };
  const [passphrase, ...others] = change.fields.filter(({ name }) => name !== `${PASSPHRASE}:remove`);
  const unset = isOff(section) ? [ENABLED] : [];
  return {
    ...change, fields: [{ ...passphrase, isOptional: true }, repeated, ...others],
    request: async (/** @type {Values} */ values) => {
      if (values[PASSPHRASE] && values[PASSPHRASE] !== values.repeated) {
        throw new Objection("the two passphrases differ");
      }
      const request = await change.request(values);
      return { ...request, changes: [...request.changes, ...unset.map((key) => ({ key }))] };
    },
    command: (/** @type {Values} */ values) => [...change.command(values), ...unset.flatMap((key) => ["--unset", key])]
  };
}

export function backUpNow() {
  return {
    title: "Back up now", verb: "Back up", method: "BackupService/StartBackups", hasNoDryRun: true,
    about: "Every broker that answers takes an extra backup. It does not displace the daily ones.",
    done: "Backups started.",
    request: () => ({}),
    command: () => ["backup", "now"]
  };
}

/** @param {Section | undefined} section */
function summary(section) {
  if (!section || isOff(section)) {
    return element("p", null, state("warning", "Backups are not scheduled."));
  }
  const set = Object.fromEntries(section.settings.map(
    ({ key, values, defaultValues }) => [key, values[0] ?? defaultValues[0]]));
  return element("p", null, `Every day at ${set["backups.time"]} (${set["backups.time-zone"]}). `
    + `Each broker keeps ${many(Number(set["backups.keep"]), "daily backup")}, and as many extra ones. `,
  !hasPassphrase(section) && state("warning", "They lack the site's keys: set a passphrase under “Change schedule”."));
}

/** @param {Broker} broker */
function condition({ error, backups }) {
  if (error) {
    return state("bad", "No answer");
  }
  if (backups.running) {
    return state("notice", "Running");
  }
  if (backups.error) {
    return state("bad", `Failed: ${backups.error}`);
  }
  if (!backups.scheduled) {
    return state("notice", "Off");
  }
  if (backups.overdue || backups.count === 0) {
    return state("bad", "Overdue");
  }
  const lacking = backups.includesKeys ? backups.omittedFiles.join(", ") : "the site's keys";
  return lacking ? state("warning", `Verified, but without ${lacking}`) : state("good", "Verified");
}

function restoreCard() {
  return card("Check and restore",
    element("p", null, "Check a file, and see when it was taken. This needs no broker:"),
    copyable("usher backup verify site.backup"),
    element("p", null, "Restore the site, as root on a new machine with the old broker's address:"),
    copyable("usher site restore site.backup"),
    element("p", null, "A downloaded file is restored with ", element("code", null, "usher backup restore"),
      ", on a stopped broker that still has its keys. “Backup and recovery” in the manual has the steps for both."));
}

/** @param {() => void} redraw */
async function save(redraw) {
  const tell = (/** @type {boolean} */ isRunning, /** @type {unknown[]} */ ...report) => {
    download = { isRunning, report };
    redraw();
  };
  const progress = (/** @type {number} */ bytes) => tell(true, state("notice", `Downloading… ${size(bytes)}`));
  try {
    progress(0);
    const { file, backup } = await receive(progress);
    const name = `${backup.siteId}-${new Date(backup.time).toISOString().slice(0, 10)}-${backup.revision}.backup`;
    const href = URL.createObjectURL(file);
    element("a", { href, download: name }).click();
    URL.revokeObjectURL(href);
    tell(false, state("good", `Downloaded ${name} (${size(backup.bytes)}).`), remark(
      `The state of ${clock(backup.time)}: ${many(backup.pools, "pool")}, ${many(backup.hosts, "host")}, `,
      `${many(backup.resources, "resource")}. Digest: `, element("code", null, backup.digest)));
  } catch (failure) {
    const { message } = /** @type {Error} */ (failure);
    tell(false, state("bad", `The download failed, and no file was saved. ${sentence(message)}`));
    if (!(failure instanceof Failure)) {
      reportError(failure);
    }
  }
}

/**
 * Resolves only once the whole backup has arrived.
 * @param {(bytes: number) => void} progress
 * @returns {Promise<{ file: Blob, backup: Backup }>}
 */
async function receive(progress) {
  // As blobs, which the browser can move to disk.
  const parts = [];
  let bytes = 0;
  for await (const { stretch, end } of stream("BackupService/SaveBackup")) {
    if (end.digest && end.bytes === bytes) {
      return { file: new Blob(parts, { type: "application/octet-stream" }), backup: end };
    }
    const data = Uint8Array.from(atob(stretch.data), (character) => character.charCodeAt(0));
    parts.push(new Blob([data]));
    bytes += data.length;
    progress(bytes);
  }
  throw new Failure("unreachable", "the backup is incomplete; try again");
}

/** @param {number} bytes */
function size(bytes) {
  return `${count(Math.ceil(bytes / 1024))} KiB`;
}
