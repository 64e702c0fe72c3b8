// Downloads a backup, and tells how to schedule and restore one.
import { chosen } from "./address.js";
import { Failure, stream } from "./api.js";
import { may } from "./caller.js";
import { copyable } from "./dialog.js";
import { card, element, heading, remark, state } from "./dom.js";
import { commandLine, optional } from "./shell.js";
import { clock, count, many, sentence } from "./words.js";

/**
 * @typedef {{ siteId: string, revision: number, time: number, pools: number, hosts: number, resources: number,
 *   bytes: number, digest: string }} Backup
 */

const PASSPHRASE = "--passphrase-file /etc/usher/backup-passphrase";

/** @type {{ isRunning: boolean, report: unknown }} The latest download in this tab. */
let download = { isRunning: false, report: null };

export async function read() {
  return null;
}

/**
 * @param {null} data
 * @param {unknown} site
 * @param {unknown} choice
 * @param {() => void} redraw
 */
export function show(data, site, choice, redraw) {
  const onclick = () => download.isRunning || save(redraw);
  return [
    heading("Backups"),
    remark("Usher does not schedule backups or record when one was taken. Check the files of your backup job."),
    card("Download the site's state",
      element("p", null, "The file has pools, hosts, resources, sessions, roles, settings and the audit log, with the "
        + "names and addresses of users. It is not encrypted."),
      element("p", null, state("warning", "It has no keys: not the site's CA, nor the key for authenticator apps. "
        + "By itself, it cannot bring back a site whose brokers are all lost.")),
      may("BackupService/SaveBackup") && element("p", null, element("button",
        { type: "button", class: "primary", "aria-disabled": `${download.isRunning}`, onclick }, "Download backup")),
      element("div", { role: "status" }, download.report),
      remark("Equivalent command"),
      copyable(commandLine(["backup", "save", "site.backup", optional("site", chosen().site)]))),
    scheduleCard(),
    restoreCard()
  ];
}

function scheduleCard() {
  return card("Back up every night, with the keys",
    element("p", null, "Only root on a broker can include the keys. Create a passphrase and a directory there once, "
      + "and keep a copy of the passphrase outside the site:"),
    copyable("(umask 077 && set -C && head -c 24 /dev/urandom | base64 > /etc/usher/backup-passphrase)"
      + " && install -d -m 700 /var/backups/usher"),
    element("p", null, "Put this line into /etc/cron.d/usher-backup. It keeps one file for each day of the week:"),
    copyable("30 2 * * * root /usr/bin/usher backup save --replace /var/backups/usher/site-$(date +\\%u).backup "
      + `${PASSPHRASE} >/dev/null`),
    element("p", null, "Copy the files to a machine that is not a broker, and keep them apart from the passphrase. "
      + "No backup has users' files or the access record."));
}

function restoreCard() {
  return card("Check and restore",
    element("p", null, "Check a file, and see when it was taken. This needs no broker:"),
    copyable("usher backup verify site.backup"),
    element("p", null, "Restore a backup with keys, as root on a new machine with the old broker's address:"),
    copyable("usher site restore site.backup"),
    element("p", null, "A file from this page is restored with ", element("code", null, "usher backup restore"),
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
