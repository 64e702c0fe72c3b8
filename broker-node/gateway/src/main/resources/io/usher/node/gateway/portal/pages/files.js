/*
 * Uploads and downloads. Where no session helper serves the home folder, an upload is pasted from the desktop's
 * clipboard. Files that are copied there can be downloaded from any host.
 */
import { warned } from "./disposable.js";
import { required } from "./elements.js";
import { HomeFolder } from "./home-folder.js";
import { endTransfers } from "./home-transfers.js";
import { dismiss, notify } from "./notice.js";
import { Progress } from "./progress.js";
import { text } from "./texts.js";
import { HOME_LIMITS, LIMITS, MAX_BYTES, MAX_FILES, MAX_HOME_BYTES, describe, formatSize, save } from "./transfers.js";

/** @typedef {{ name: string, size: number, isDirectory?: boolean }} RemoteFile */
/**
 * The file transfer of the RDP client, for one connection.
 * @typedef {object} Provider
 * @property {(event: string, handler: (news: any) => void) => void} on
 * @property {(files: File[]) => { completion: Promise<void> }} uploadFiles
 * @property {(file: RemoteFile, index: number) => { completion: Promise<Blob> }} downloadFile
 * @property {() => void} dispose aborts all transfers, and forgets the handlers
 */
/** @typedef {{ files: (File | RemoteFile)[], moved: number[], progress: Progress, isUpload: boolean }} Transfer */

const TOPIC = "files";

/** @type {{ provider: Provider, obstacle: { upload?: string, download?: string }, onClipboard(): void } | undefined} */
let connection;
/** @type {Transfer | undefined} */
let transfer;
/** @type {HomeFolder | undefined} */
let home;

export function setUpFiles() {
  const picker = /** @type {HTMLInputElement} */ (required("picker"));
  showLimits(LIMITS);
  required("upload").addEventListener("click", () => isPossible() && picker.click());
  picker.addEventListener("change", () => {
    upload([...picker.files ?? []]);
    picker.value = "";
  });
  addEventListener("dragover", (event) => {
    event.preventDefault();
    required("drop").hidden = !connection || !event.dataTransfer?.types.includes("Files");
  });
  required("drop").addEventListener("dragleave", () => {
    required("drop").hidden = true;
  });
  addEventListener("drop", (event) => {
    // Otherwise the browser would leave the desktop to show the file.
    event.preventDefault();
    required("drop").hidden = true;
    if ([...event.dataTransfer?.items ?? []].some((item) => item.webkitGetAsEntry()?.isDirectory)) {
      refuse(text("noFolders"));
    } else {
      upload([...event.dataTransfer?.files ?? []]);
    }
  });
}

/** @param {object} limits */
function showLimits(limits) {
  const advice = warned(text("uploadLimit", limits));
  required("upload").title = `${text("upload")}. ${advice}`;
  required("upload-limit").textContent = advice;
}

/**
 * Transfers files over a connection until it ends.
 * @param {{ files: Provider, helper: import("./session-helper.js").SessionHelper }} host
 * @param {{ session: string, blocked: string[], hasFuse: boolean, onClipboard(): void }} terms the last is called when
 *   the desktop's clipboard has got files
 * @param {AbortSignal} ended
 */
export function transferFiles({ files: provider, helper }, { session, blocked, hasFuse, onClipboard }, ended) {
  /** @param {string} direction */
  const isBlocked = (direction) => blocked.some((transfer) => transfer.endsWith(direction));
  const upload = isBlocked("to_host") ? "uploadBlocked" : undefined;
  const download = isBlocked("from_host") ? "downloadBlocked" : undefined;
  connection = { provider, obstacle: { upload: upload ?? (hasFuse ? undefined : "noFuse"), download }, onClipboard };
  required("upload").hidden = upload !== undefined;
  endTransfers(session);
  home = new HomeFolder(helper, { session, blocked: { upload, download }, ended });
  home.onAvailable = () => showLimits(HOME_LIMITS);
  showLimits(LIMITS);
  listen(provider);
  ended.addEventListener("abort", () => {
    connection = undefined;
    dismiss(TOPIC);
    if (transfer) {
      transfer = undefined;
      refuse(text("transferInterrupted"));
    }
  });
}

/** Whether connecting again, or changing the desktop's clipboard, would break a transfer. */
export function isUsingClipboard() {
  return transfer !== undefined;
}

/** @param {Provider} provider */
function listen(provider) {
  provider.on("files-available", offer);
  provider.on("upload-progress", showProgress);
  provider.on("download-progress", showProgress);
  provider.on("error", () => transfer && fail());
}

function cancel() {
  transfer = undefined;
  if (connection) {
    connection.provider.dispose();
    listen(connection.provider);
  }
}

function fail() {
  cancel();
  refuse(text("transferFailed"));
}

/** @param {string} message */
function refuse(message) {
  notify(transfer ? "refusal" : TOPIC, message, { isError: true });
}

function isPossible() {
  const obstacle = transfer?.moved.length ? "transferRunning" : connection?.obstacle.upload;
  if (obstacle === "noFuse" && home?.isAvailable) {
    return true;
  }
  if (obstacle) {
    refuse(text(obstacle));
  }
  return connection !== undefined && !obstacle;
}

/** @param {(File | RemoteFile)[]} files */
function isWithinLimits(files, maxBytes = MAX_BYTES) {
  const large = files.find((file) => file.size > maxBytes);
  if (large || files.length > MAX_FILES) {
    refuse(large ? text("tooLarge", { size: formatSize(maxBytes), name: large.name }) : text("tooManyFiles", LIMITS));
  }
  return !large && files.length <= MAX_FILES;
}

/** @param {File[]} files */
function upload(files) {
  if (files.length === 0 || !isPossible() || !isWithinLimits(files, home?.isAvailable ? MAX_HOME_BYTES : MAX_BYTES)) {
    return;
  }
  if (home?.isAvailable) {
    home.upload(files);
    return;
  }
  // The client takes no second upload while the first has not been pasted.
  cancel();
  const progress = new Progress(TOPIC, text("uploading", describe(files)), cancel);
  const started = { files, moved: [], progress, isUpload: true };
  connection?.provider.uploadFiles(files).completion.catch(() => transfer === started && fail());
  connection?.onClipboard();
  // The host never asks for the content of an empty file, so nothing tells when that has been pasted.
  transfer = files.some((file) => file.size > 0) ? started : undefined;
  notify(TOPIC, text("pasteToUpload", describe(files)), { onClose: cancel });
}

/** @param {{ fileIndex: number, bytesTransferred: number }} news */
function showProgress({ fileIndex, bytesTransferred }) {
  if (!transfer) {
    return;
  }
  const { files, moved, progress, isUpload } = transfer;
  moved[fileIndex] = Math.min(bytesTransferred, files[fileIndex].size);
  const share = moved.reduce((sum, bytes) => sum + bytes) / files.reduce((sum, file) => sum + file.size, 0);
  if (isUpload && share === 1) {
    transfer = undefined;
    notify(TOPIC, warned(text("uploaded", describe(files))));
  } else {
    progress.update(share);
  }
}

/** @param {RemoteFile[]} files what the user has copied on the desktop; xrdp lists nothing for a folder */
function offer(files) {
  connection?.onClipboard();
  if (transfer?.moved.length) {
    return;
  }
  transfer = undefined;
  if (connection?.obstacle.download) {
    refuse(text(connection.obstacle.download));
  } else if (files.length === 0 || files.some((file) => file.isDirectory)) {
    notify(TOPIC, text("noFolders"));
  } else if (isWithinLimits(files)) {
    notify(TOPIC, text("copied", describe(files)), { action: [text("downloadFiles"), () => download(files)] });
  }
}

/** @param {RemoteFile[]} files */
async function download(files) {
  const progress = new Progress(TOPIC, text("downloading", describe(files)), cancel);
  const started = transfer = { files, moved: [0], progress, isUpload: false };
  progress.update(0);
  for (const [index, file] of files.entries()) {
    const content = await connection?.provider.downloadFile(file, index).completion.catch((error) => {
      console.warn("download:", error);
    });
    if (transfer !== started) {
      return;
    }
    if (!content) {
      fail();
      return;
    }
    save(content, file.name);
  }
  transfer = undefined;
  dismiss(TOPIC);
}
