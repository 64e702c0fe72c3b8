// The uploads and downloads of the home folder. They belong to a session, and pause while the page is not connected.
import { warned } from "./disposable.js";
import { openTarget } from "./download-target.js";
import * as streams from "./file-streams.js";
import { dismiss, notify } from "./notice.js";
import { Progress } from "./progress.js";
import { text } from "./texts.js";
import { HOME_LIMITS, MAX_HOME_BYTES, describe } from "./transfers.js";

/**
 * A connection whose helper has announced itself.
 * @typedef {object} Link
 * @property {string} session
 * @property {import("./session-helper.js").SessionHelper} helper
 * @property {{ upload?: string, download?: string }} blocked the keys of the messages that say so
 * @property {AbortSignal} ended
 */

const UPLOAD = "home folder";
/** The reason for cancelling a transfer of which the page must show nothing. */
const ERASED = "erased";
/** The helper has keys for twice as many. */
const MAX_RUNNING = 8;
const FAILURES = new Map(Object.entries({
  full: "homeFull", denied: "fileDenied", large: "tooLarge", changed: "fileChanged",
  uploadBlocked: "uploadBlocked", downloadBlocked: "downloadBlocked"
}));

/** @type {Link | undefined} */
let link;
const links = new EventTarget();
/** @type {Map<string, { session: string, cancel: AbortController }>} the transfers, by the topic of their notice */
const running = new Map();

addEventListener("beforeunload", (event) =>
  [...running.values()].some(({ cancel }) => !cancel.signal.aborted) && event.preventDefault());

/** @param {Link} next */
export function useLink(next) {
  link = next;
  links.dispatchEvent(new Event("change"));
}

/** Whether a transfer is using the present connection. */
export function isMovingFiles() {
  return link?.ended.aborted === false && [...running.values()].some(({ session }) => session === link?.session);
}

export function cancelTransfers() {
  running.forEach(({ cancel }) => cancel.abort(ERASED));
}

/**
 * Ends transfers that cannot go on, and tells the user.
 * @param {string} [kept] the session whose transfers can
 */
export function endTransfers(kept) {
  running.forEach(({ session, cancel }) => session === kept || cancel.abort(new Error("ended")));
}

/** @type {(session: string, files: File[]) => Promise<void>} */
export async function uploadFiles(session, files) {
  dismiss("uploaded");
  dismiss("not uploaded");
  const saved = [];
  for (const file of files) {
    const cancel = new AbortController();
    const name = await run({ session, topic: UPLOAD, direction: "upload", name: file.name, cancel },
      (transfer) => streams.upload(file, transfer));
    if (cancel.signal.reason === ERASED) {
      return;
    }
    if (name === undefined) {
      break;
    }
    saved.push({ name, hasLostDot: file.name.startsWith(".") });
  }
  if (saved.length > 0) {
    const visible = saved.filter(({ hasLostDot }) => hasLostDot).map(({ name }) => name).join(", ");
    const note = visible && ` ${text("dotRemoved", { names: visible })}`;
    notify("uploaded", warned(text("uploadedToFolder", describe(saved)) + note));
  }
  // The user has cancelled the first of them, or was told why it failed.
  if (saved.length + 1 < files.length) {
    const names = files.slice(saved.length).map(({ name }) => name).join(", ");
    notify("not uploaded", text("notUploaded", { names }), { isError: true });
  }
}

/** @type {(session: string, path: string[]) => Promise<boolean>} resolves with whether the browser has the file */
export async function downloadFile(session, path) {
  const name = path[path.length - 1];
  const topic = `download ${path.join("/")}`;
  return await run({ session, topic, direction: "download", name, cancel: new AbortController() }, async (transfer) => {
    const { size, version } = await streams.describeFile(path, transfer);
    if (size > MAX_HOME_BYTES) {
      throw new Error("large");
    }
    const target = await openTarget(name, size);
    try {
      await (target && streams.download({ path, size, version }, target.write, transfer).then(target.finish));
    } catch (error) {
      await target?.discard().catch((failure) => console.warn("discarding a download:", failure));
      throw error;
    }
    return target !== undefined;
  }) ?? false;
}

/**
 * Shows the progress of a transfer, and its failure.
 * @template T
 * @param {{ session: string, topic: string, direction: "upload" | "download", name: string, cancel: AbortController }}
 *   terms
 * @param {(transfer: streams.Transfer) => Promise<T>} move
 * @returns {Promise<T | undefined>} nothing if it has failed or is cancelled
 */
async function run({ session, topic, direction, name, cancel }, move) {
  if (running.has(topic) || running.size >= MAX_RUNNING) {
    notify("refusal", text("transferRunning"), { isError: true });
    return undefined;
  }
  const { signal } = cancel;
  const progress = new Progress(topic, text(`${direction}ing`, { name }), () => cancel.abort());
  const onProgress = (/** @type {number} */ share) => signal.aborted || progress.update(share);
  running.set(topic, { session, cancel });
  try {
    onProgress(0);
    const result = await move({ signal, onProgress, connect: () => helperOf(session, direction, progress, signal) });
    dismiss(topic);
    return result;
  } catch (error) {
    if (signal.reason?.message === "ended") {
      notify(topic, text("transferEnded", { name }), { isError: true });
    } else if (!signal.aborted) {
      console.warn(direction, error);
      const failure = FAILURES.get(/** @type {Error} */ (error).message) ?? "transferFailed";
      notify(topic, text(failure, { ...HOME_LIMITS, name }), { isError: true });
    }
    return undefined;
  } finally {
    running.delete(topic);
  }
}

/**
 * @param {string} session
 * @param {"upload" | "download"} direction
 * @param {Progress} progress
 * @param {AbortSignal} cancelled
 */
async function helperOf(session, direction, progress, cancelled) {
  while (link?.session !== session || link.ended.aborted) {
    cancelled.throwIfAborted();
    progress.pause();
    await new Promise((resolve) => {
      links.addEventListener("change", resolve, { once: true, signal: cancelled });
      cancelled.onabort = resolve;
    });
  }
  // Another application of the session can have a stricter policy.
  if (link.blocked[direction]) {
    throw new Error(link.blocked[direction]);
  }
  return link.helper;
}
