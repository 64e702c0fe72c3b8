// Requests to the session helper over one connection. Its tab_channel.py describes the protocol.
import { Reader, fourBytes, join, twoBytes } from "./bytes.js";
import { TransferWindow } from "./transfer-window.js";

/** @typedef {{ send(message: Uint8Array): void, onData(bytes: Uint8Array): void }} Channel */
/** @typedef {{ printouts: string[], latest: string, hasClipboard?: boolean }} Status */
/** @typedef {{ name: string, isFolder: boolean, size: number }} Entry */
/** @typedef {Record<string, any> & { data: Uint8Array<ArrayBuffer> }} Reply */
/**
 * @typedef {object} Request
 * @property {number} kind
 * @property {Uint8Array} body
 * @property {string} [key]
 * @property {(reply: Reply) => void} resolve
 * @property {(error: Error) => void} reject
 */

export const [PASTE, CONTROL, COPY, FROM_HOST, TO_HOST] = [2, 3, 4, 8, 9];
const encoder = new TextEncoder();
const MAGIC = encoder.encode("USHR");
const HEADER = 8;
const NEWLINE = 10;
const MAX_REPLY_BYTES = 10 << 20;
/*
 * Defect: since 0.10.7, xrdp-chansrv puts a header of its own before each message that fits into one chunk. So blanks
 * make a request longer than that. Remove when no supported xrdp does.
 */
const MIN_REQUEST_BYTES = 1_600;

/** @param {Uint8Array} bytes */
export const startsMessage = (bytes) => MAGIC.every((byte, at) => bytes[at] === byte);

/** Failures are errors with the message "full", "denied", "too-long", "interrupted" or "failed". */
export class SessionHelper {
  #channel;
  #ended;
  #token = "";
  /** The header or the body that is arriving. */
  #incoming = { bytes: new Uint8Array(HEADER), filled: 0, isBody: false };
  /** @type {Request[]} */
  #unsent = [];
  /** @type {Request[]} */
  #unanswered = [];
  /** Shared by the transfers of the connection. */
  window = new TransferWindow();
  /** @type {(status: Status) => void} never called for a host without the helper */
  onStatus = () => {};
  /** Called with each status of a helper that can reach the desktop's clipboard. */
  onClipboard = () => {};

  /**
   * @param {Channel} channel
   * @param {AbortSignal} ended
   */
  constructor(channel, ended) {
    this.#channel = channel;
    this.#ended = ended;
    channel.onData = (bytes) => ended.aborted || this.#receive(bytes);
    ended.addEventListener("abort", () => reject([...this.#unanswered, ...this.#unsent], "interrupted"));
  }

  /** Without this, the helper itself tells the user about a printout. */
  async acknowledge() {
    await this.request(CONTROL, { type: "acknowledge" });
  }

  /** @param {string} code in which the host asks for consent to screen sharing */
  async setLanguage(code) {
    await this.request(CONTROL, { type: "language", code });
  }

  /** @returns {Promise<Record<string, string[]>>} the path of each printout, by id */
  async printouts() {
    return (await this.request(FROM_HOST, { type: "printouts" })).paths;
  }

  /** @param {string} id */
  async deletePrintout(id) {
    await this.request(FROM_HOST, { type: "delete-printout", id });
  }

  /**
   * @param {string[]} path below the home folder
   * @returns {Promise<{ entries: Entry[], hasMore: boolean }>}
   */
  async list(path) {
    const { entries, hasMore } = await this.request(FROM_HOST, { type: "list", path });
    return { entries, hasMore };
  }

  /** @type {(kind: number, fields: object, key?: string, data?: Uint8Array) => Promise<Reply>} */
  request(kind, fields, key, data = new Uint8Array()) {
    if (this.#ended.aborted) {
      return Promise.reject(new Error("interrupted"));
    }
    const line = JSON.stringify(fields).padEnd(MIN_REQUEST_BYTES - data.length);
    const body = join([encoder.encode(line), [NEWLINE], data]);
    return new Promise((resolve, reject) => {
      this.#unsent.push({ kind, body, key, resolve, reject });
      this.#sendNext();
    });
  }

  /** A request without a key needs the token of the latest reply, so it waits for all of them. */
  #sendNext() {
    while (this.#unsent.length > 0 && (this.#unsent[0].key || this.#unanswered.length === 0)) {
      const [request] = this.#unsent.splice(0, 1);
      const { kind, key = this.#token, body } = request;
      this.#unanswered.push(request);
      this.#channel.send(join([twoBytes(kind), encoder.encode(key), fourBytes(body.length), body]));
    }
  }

  /** @param {Uint8Array} bytes any piece of the helper's stream */
  #receive(bytes) {
    for (let rest = bytes; rest.length > 0;) {
      const incoming = this.#incoming;
      const piece = rest.subarray(0, incoming.bytes.length - incoming.filled);
      rest = rest.subarray(piece.length);
      incoming.bytes.set(piece, incoming.filled);
      incoming.filled += piece.length;
      if (incoming.filled === incoming.bytes.length) {
        const length = incoming.isBody ? HEADER : bodyLength(incoming.bytes);
        this.#incoming = { bytes: new Uint8Array(length), filled: 0, isBody: !incoming.isBody };
        if (incoming.isBody) {
          this.#dispatch(incoming.bytes);
        }
      }
    }
  }

  /** @param {Uint8Array<ArrayBuffer>} body */
  #dispatch(body) {
    const end = body.indexOf(NEWLINE);
    const fields = JSON.parse(new TextDecoder().decode(body.subarray(0, end)));
    const isSameToken = fields.token === this.#token;
    this.#token = fields.token;
    if (fields.status) {
      // With another token, the helper has refused a request, and has dropped those behind it.
      reject(isSameToken ? [] : this.#unanswered.splice(0), "failed");
      this.onStatus(fields.status);
      if (fields.status.hasClipboard) {
        this.onClipboard();
      }
    } else if (fields.error) {
      reject(this.#unanswered.splice(0, 1), fields.error);
    } else {
      this.#unanswered.shift()?.resolve({ ...fields, data: body.subarray(end + 1) });
    }
    this.#sendNext();
  }
}

/** @param {Uint8Array} header */
function bodyLength(header) {
  const length = new Reader(header).skip(MAGIC.length).u32();
  if (!startsMessage(header) || length === 0 || length > MAX_REPLY_BYTES) {
    throw new RangeError("a message of the session helper is malformed");
  }
  return length;
}

/** @type {(requests: Request[], reason: string) => void} */
function reject(requests, reason) {
  requests.forEach((request) => request.reject(new Error(reason)));
}
