// Moves one file in parts through the session helper, and goes on after a reconnect where it has stopped.
import { FROM_HOST, TO_HOST } from "./session-helper.js";

/** @typedef {import("./session-helper.js").SessionHelper} SessionHelper */
/** @typedef {import("./session-helper.js").Reply} Reply */
/**
 * @typedef {object} Transfer
 * @property {() => Promise<SessionHelper>} connect waits for a connection to the transfer's session
 * @property {AbortSignal} signal cancels it
 * @property {(share: number) => void} onProgress
 */
/** @typedef {{ offset: number, length: number }} Part */

/**
 * @param {File} file
 * @param {Transfer} transfer
 * @returns {Promise<string>} its name in the folder of uploads
 */
export function upload(file, transfer) {
  const id = crypto.getRandomValues(new Uint32Array(4)).join("-");
  return resuming(transfer, async (helper) => {
    try {
      return await uploadRest(helper, file, id, transfer);
    } catch (error) {
      if (!isInterruption(error)) {
        // If this fails too, the helper deletes the parts later.
        await helper.request(TO_HOST, { type: "cancel" }).catch((failure) => console.warn("cancel:", failure));
      }
      throw error;
    }
  });
}

/** @type {(helper: SessionHelper, file: File, id: string, transfer: Transfer) => Promise<string>} */
async function uploadRest(helper, file, id, transfer) {
  const { size } = file;
  const state = await helper.request(TO_HOST, { type: "begin-upload", upload: id, size });
  let { name } = state;
  if (name === undefined) {
    const reader = new ReadAhead(file, state.offset ?? 0);
    await pipeline(helper, { offset: state.offset ?? 0, size }, transfer, async ({ offset, length }) => {
      const data = await reader.take(length);
      const fields = { type: "write", offset, name: offset + length === size ? file.name : undefined };
      return () => helper.request(TO_HOST, fields, state.key, data);
    }, (reply) => name = reply.name);
  }
  return String(name);
}

/**
 * @param {string[]} path
 * @param {Transfer} transfer
 * @returns {Promise<{ size: number, version: string }>}
 */
export async function describeFile(path, transfer) {
  const { size, version } =
    await resuming(transfer, (helper) => helper.request(FROM_HOST, { type: "read", path, offset: 0, length: 0 }));
  return { size, version };
}

/**
 * Fails if the file changes meanwhile.
 * @param {{ path: string[], size: number, version: string }} file
 * @param {(data: Uint8Array<ArrayBuffer>) => Promise<void>} write
 * @param {Transfer} transfer
 */
export async function download({ path, size, version }, write, transfer) {
  let written = 0;
  await resuming(transfer, async (helper) => {
    const { key } = await helper.request(FROM_HOST, { type: "begin-download", path });
    await pipeline(helper, { offset: written, size }, transfer,
      async (part) => () => helper.request(FROM_HOST, { type: "read", path, ...part }, key),
      async (reply, { length }) => {
        if (reply.version !== version || reply.data.length !== length) {
          throw new Error("changed");
        }
        await write(reply.data);
        written += length;
      });
  });
}

/**
 * Requests the parts of a file, as many at a time as the window allows. An empty file has one part.
 * @param {SessionHelper} helper
 * @param {{ offset: number, size: number }} range
 * @param {Transfer} transfer
 * @param {(part: Part) => Promise<() => Promise<Reply>>} prepare returns the function that sends the request
 * @param {(reply: Reply, part: Part) => unknown} onReply is called in order, and awaited
 */
async function pipeline({ window }, { offset, size }, { signal, onProgress }, prepare, onReply) {
  /** @type {{ part: Part, reply: Promise<Reply> }[]} */
  const open = [];
  let next = offset;
  let hasMore = true;
  while (hasMore || open.length > 0) {
    signal.throwIfAborted();
    // Replies that wait for a slow disk count too.
    if (hasMore && (open.length === 0 || window.admits(next - open[0].part.offset))) {
      const part = { offset: next, length: Math.min(size - next, window.partBytes) };
      const send = await prepare(part);
      const onAnswer = window.sent(part.length, performance.now());
      const reply = send();
      // Also keeps the parts behind a failed one from counting as unhandled errors.
      reply.then(() => onAnswer(performance.now()), () => onAnswer(performance.now()));
      open.push({ part, reply });
      next += part.length;
      hasMore = next < size;
    } else {
      const [{ part, reply }] = open.splice(0, 1);
      await onReply(await reply, part);
      onProgress((part.offset + part.length) / Math.max(1, size));
    }
  }
}

/**
 * @template T
 * @param {Transfer} transfer
 * @param {(helper: SessionHelper) => Promise<T>} attempt
 */
async function resuming({ connect }, attempt) {
  for (;;) {
    const helper = await connect();
    try {
      return await attempt(helper);
    } catch (error) {
      if (!isInterruption(error)) {
        throw error;
      }
    }
  }
}

/** @param {unknown} error */
const isInterruption = (error) => error instanceof Error && error.message === "interrupted";

/** Reads a file in blocks, since each read of a browser costs about a millisecond. */
class ReadAhead {
  static BLOCK_BYTES = 1 << 20;
  #file;
  #offset;
  #block = new Uint8Array();

  /**
   * @param {File} file
   * @param {number} offset
   */
  constructor(file, offset) {
    this.#file = file;
    this.#offset = offset;
  }

  /** @param {number} length */
  async take(length) {
    if (this.#block.length < length) {
      const block = this.#file.slice(this.#offset, this.#offset + ReadAhead.BLOCK_BYTES);
      this.#block = new Uint8Array(await block.arrayBuffer());
    }
    const data = this.#block.subarray(0, length);
    this.#block = this.#block.subarray(length);
    this.#offset += length;
    return data;
  }
}
