// Where a download goes while it is incomplete. It gets its name only once it is whole.
import { MAX_BYTES, save } from "./transfers.js";

/** @typedef {FileSystemFileHandle & { remove(): Promise<void> }} Handle */
/**
 * @typedef {object} Target
 * @property {(data: Uint8Array<ArrayBuffer>) => Promise<void>} write
 * @property {() => Promise<void>} finish
 * @property {() => Promise<void>} discard
 */

/**
 * Chromium keeps a blob in memory, so it is asked for a file to write a large download to. Firefox has no such call,
 * and keeps a blob that it gets from a stream in a temporary file.
 * @param {string} name
 * @param {number} size
 * @returns {Promise<Target | undefined>} nothing if the user declines
 */
export async function openTarget(name, size) {
  /** @type {((options: object) => Promise<Handle>) | undefined} */
  const pick = Reflect.get(globalThis, "showSaveFilePicker");
  // After a pause, the click that has asked for the file no longer allows a dialog.
  if (size <= MAX_BYTES || !pick || !navigator.userActivation.isActive) {
    return blobTarget(name);
  }
  try {
    return await fileTarget(await pick({ suggestedName: name, startIn: "downloads" }));
  } catch (error) {
    const { name: kind } = /** @type {Error} */ (error);
    // A policy of the browser can forbid the dialog.
    if (kind === "NotAllowedError" || kind === "SecurityError") {
      return blobTarget(name);
    }
    return kind === "AbortError" ? undefined : Promise.reject(error);
  }
}

/** @type {(handle: Handle) => Promise<Target>} */
async function fileTarget(handle) {
  const file = await handle.createWritable();
  return {
    write: (data) => file.write(data),
    finish: () => file.close(),
    // The dialog has created an empty file.
    discard: () => file.abort().finally(() => handle.remove())
  };
}

/** @type {(name: string) => Target} */
function blobTarget(name) {
  const { readable, writable } = new TransformStream();
  const writer = writable.getWriter();
  const blob = new Response(readable).blob();
  // Such as a full disk. The next write reports it.
  blob.catch((error) => writer.abort(error));
  return {
    write: (data) => writer.write(data),
    finish: () => writer.close().then(async () => save(await blob, name)),
    discard: () => writer.abort()
  };
}
