// Reads and writes the user's files through the session helper. Its tab_channel.py describes the protocol.
import { Reader, fourBytes, join, twoBytes } from "./ironrdp/bytes.js";

/** @typedef {{ send(message: Uint8Array): void, onData(bytes: Uint8Array): void }} Channel */
/** @typedef {{ printouts: string[], latest: string }} Status */
/** @typedef {{ name: string, isFolder: boolean, size: number }} Entry */
/** @typedef {{ signal: AbortSignal, onProgress(share: number): void }} Observer */
/** @typedef {Record<string, any> & { data: Uint8Array<ArrayBuffer> }} Reply */

const [CONTROL, FROM_HOST, TO_HOST] = [3, 8, 9];
const encoder = new TextEncoder();
const MAGIC = encoder.encode("USHR");
const HEADER = 8;
const NEWLINE = 10;
const MAX_REPLY_BYTES = 2 << 20;
/** Keys wait behind a part on a slow line. */
const PART_BYTES = 64 << 10;

/** @param {Uint8Array} bytes */
export const startsMessage = (bytes) => MAGIC.every((byte, at) => bytes[at] === byte);

/** Failures are errors with the message "full", "denied", "large", "interrupted" or "failed". */
export class SessionHelper {
  #channel;
  #ended;
  #token = "";
  /** @type {Uint8Array[]} */
  #parts = [];
  #missing = 0;
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  /** @type {{ resolve(reply: Reply): void, reject(error: Error): void } | undefined} */
  #pending;
  /** @type {(status: Status) => void} never called for a host without the helper */
  onStatus = () => {};

  /**
   * @param {Channel} channel
   * @param {AbortSignal} ended
   */
  constructor(channel, ended) {
    this.#channel = channel;
    this.#ended = ended;
    channel.onData = (bytes) => ended.aborted || this.#receive(bytes);
    ended.addEventListener("abort", () => this.#pending?.reject(new Error("interrupted")));
  }

  /** Without this, the helper itself tells the user about a printout. */
  async acknowledge() {
    await this.#request(CONTROL, { type: "acknowledge" });
  }

  /** @param {string} code in which the host asks for consent to screen sharing */
  async setLanguage(code) {
    await this.#request(CONTROL, { type: "language", code });
  }

  /** @returns {Promise<Record<string, string[]>>} the path of each printout, by id */
  async printouts() {
    return (await this.#request(FROM_HOST, { type: "printouts" })).paths;
  }

  /** @param {string} id */
  async deletePrintout(id) {
    await this.#request(FROM_HOST, { type: "delete-printout", id });
  }

  /**
   * @param {string[]} path below the home folder
   * @returns {Promise<{ entries: Entry[], hasMore: boolean }>}
   */
  async list(path) {
    const { entries, hasMore } = await this.#request(FROM_HOST, { type: "list", path });
    return { entries, hasMore };
  }

  /**
   * Fails if the file changes meanwhile.
   * @param {string[]} path
   * @param {number} maxBytes
   * @param {Observer} observer
   */
  async read(path, maxBytes, { signal, onProgress }) {
    const parts = [];
    for (let offset = 0, firstVersion; ;) {
      const { data, size, version } = await this.#request(FROM_HOST, { type: "read", path, offset });
      signal.throwIfAborted();
      firstVersion ??= version;
      offset += data.length;
      if (size > maxBytes || offset > maxBytes) {
        throw new Error("large");
      }
      if (version !== firstVersion || data.length === 0 && offset !== size) {
        throw new Error("failed");
      }
      parts.push(data);
      if (offset >= size) {
        return new Blob(parts);
      }
      onProgress(offset / size);
    }
  }

  /**
   * @param {File} file
   * @param {Observer} observer
   * @returns {Promise<string>} its name in the folder of uploads
   */
  async upload(file, { signal, onProgress }) {
    for (let offset = 0; ; offset += PART_BYTES) {
      const data = new Uint8Array(await file.slice(offset, offset + PART_BYTES).arrayBuffer());
      if (signal.aborted) {
        await this.#request(TO_HOST, { type: "cancel" });
        signal.throwIfAborted();
      }
      if (offset + PART_BYTES >= file.size) {
        return (await this.#request(TO_HOST, { type: "write", offset, name: file.name }, data)).name;
      }
      await this.#request(TO_HOST, { type: "write", offset }, data);
      onProgress((offset + PART_BYTES) / file.size);
    }
  }

  /** @type {(kind: number, fields: object, data?: Uint8Array) => Promise<Reply>} */
  #request(kind, fields, data = new Uint8Array()) {
    const body = join([encoder.encode(JSON.stringify(fields)), [NEWLINE], data]);
    const send = () => new Promise((resolve, reject) => {
      if (this.#ended.aborted) {
        throw new Error("interrupted");
      }
      this.#pending = { resolve, reject };
      this.#channel.send(join([twoBytes(kind), encoder.encode(this.#token), fourBytes(body.length), body]));
    });
    const reply = this.#queue.then(send, send);
    this.#queue = reply;
    return reply;
  }

  /** @param {Uint8Array} bytes a message starts with a chunk, since the helper sends one at a time */
  #receive(bytes) {
    if (this.#missing === 0) {
      const length = new Reader(bytes).skip(MAGIC.length).u32();
      if (!startsMessage(bytes) || length > MAX_REPLY_BYTES) {
        throw new RangeError("a message of the session helper is malformed");
      }
      this.#missing = HEADER + length;
    }
    if (bytes.length === 0 || bytes.length > this.#missing) {
      throw new RangeError("a message of the session helper does not match its length");
    }
    this.#parts.push(bytes.slice());
    this.#missing -= bytes.length;
    if (this.#missing === 0) {
      this.#dispatch(join(this.#parts.splice(0)).subarray(HEADER));
    }
  }

  /** @param {Uint8Array<ArrayBuffer>} body */
  #dispatch(body) {
    const end = body.indexOf(NEWLINE);
    const fields = JSON.parse(new TextDecoder().decode(body.subarray(0, end)));
    // A status with another token means that the helper has refused the pending request as out of turn.
    if (fields.error || fields.status && fields.token !== this.#token) {
      this.#pending?.reject(new Error(fields.error ?? "failed"));
    }
    this.#token = fields.token;
    if (fields.status) {
      this.onStatus(fields.status);
    } else {
      this.#pending?.resolve({ ...fields, data: body.subarray(end + 1) });
    }
  }
}
