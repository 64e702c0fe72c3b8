/*
 * Gets text to the host, as Unicode key events or through its clipboard.
 *
 * Defect: IronRDP has no call that types text, and reports neither when the host has taken note of a clipboard nor when
 * it has pasted from it. So this reads the clipboard channel (MS-RDPECLIP) beside the client.
 * Remove when it has such a call, and host-kind.js can go.
 */
import { littleEndian } from "./bytes.js";
import { hostKind } from "./host-kind.js";
import { channelChunk } from "./packets.js";

/** @typedef {{ items(): { mimeType(): string, value(): string | Uint8Array }[] }} ClipboardData */

const FIRST_CHUNK = 1;
const MONITOR_READY = 1;
const FORMAT_LIST = 2;
const FORMAT_LIST_RESPONSE = 3;
const DATA_REQUEST = 4;
const TIMEOUT = 5_000;
/** Emoji and rare Chinese characters, with what joins and modifies them. */
const SURROGATE_PAIRS = /[\u{10000}-\u{10ffff}](?:\ufe0f|\u200d.|\p{Emoji_Modifier})*/gu;

/** @type {RemoteText} */
let latest;

/** The text of one connection, which is the next one that the client makes. */
export class RemoteText {
  /** Called when the host pastes text in which characters had to be replaced. */
  onReplaced = () => {};
  #backend;
  /** @type {any} */
  #session;
  /** @type {(data: ClipboardData) => Promise<void>} */
  #announce = async () => {};
  /** @type {import("./host-kind.js").HostKind | undefined} */
  #kind;
  #channel = 0;
  /** @type {ClipboardData | undefined} what the user has last copied on either side, if the page has it */
  #copied;
  #isBorrowed = false;
  #hasReplaced = false;
  /** @type {{ type: number, count: number, settle(hasArrived: boolean): void } | undefined} */
  #expected;

  /** @param {any} backend the classes of the RDP client */
  constructor(backend) {
    this.#backend = backend;
    latest = this;
  }

  /** @param {any} session of the RDP client, all of whose clipboard updates pass through here from now on */
  attach(session) {
    const announce = session.onClipboardPaste.bind(session);
    this.#session = session;
    this.#announce = (data) => announce(this.#kind === "xrdp-0.9" ? this.#withoutSurrogates(data) : data);
    session.onClipboardPaste = (/** @type {ClipboardData} */ data) => {
      this.noteCopy(data);
      return this.#announce(data);
    };
  }

  /** Fails whatever waits for the host. */
  close() {
    this.#channel = 0;
    this.#expected?.settle(false);
  }

  /** @param {ClipboardData} [data] */
  noteCopy(data) {
    this.#copied = data;
    this.#isBorrowed = false;
  }

  /** @param {Uint8Array} pdu the host's Demand Active PDU */
  activate(pdu) {
    this.#kind = hostKind(pdu);
  }

  /** @param {Uint8Array} packet a TPKT packet that the client gets from the host */
  observe(packet) {
    const chunk = channelChunk(packet);
    if (chunk && chunk.flags & FIRST_CHUNK) {
      const type = littleEndian(chunk.data, 0);
      this.#channel ||= type === MONITOR_READY ? chunk.channel : 0;
      if (chunk.channel === this.#channel) {
        this.#receive(type);
      }
    }
  }

  get takesUnicode() {
    return this.#kind === "other";
  }

  /** Whether the host's clipboard has typed text in place of what the user has copied. */
  get isBorrowed() {
    return this.#isBorrowed;
  }

  /** @param {string} text */
  typeUnicode(text) {
    const { DeviceEvent, InputTransaction } = this.#backend;
    for (const character of text) {
      const keys = new InputTransaction();
      keys.addEvent(DeviceEvent.unicodePressed(character));
      keys.addEvent(DeviceEvent.unicodeReleased(character));
      this.#session.applyInputs(keys);
    }
  }

  /**
   * Resolves when later keys can no longer overtake the text. Text that is "ignored" stays on the host's clipboard.
   * @param {string} text
   * @param {() => void} pressPaste
   * @returns {Promise<"pasted" | "ignored" | "unavailable">}
   */
  async paste(text, pressPaste) {
    const data = new this.#backend.ClipboardData();
    data.addText("text/plain", text);
    if (!await this.#offer(data)) {
      return "unavailable";
    }
    this.#isBorrowed = true;
    const requested = this.#expect(DATA_REQUEST, 1);
    pressPaste();
    if (!await requested) {
      this.noteCopy(data);
      return this.#channel ? "ignored" : "unavailable";
    }
    // The client answers the request in this task. The host confirms no data, but it handles messages in order.
    await new Promise((resolve) => setTimeout(resolve));
    await this.#offer(data);
    return "pasted";
  }

  /** Puts back what the user had copied before text was pasted. */
  async restore() {
    const copied = this.#isBorrowed && this.#copied;
    this.#isBorrowed = false;
    if (copied) {
      await this.#offer(copied);
    }
  }

  /**
   * xrdp confirms an offer before it acts on it, so only the answer to a second one shows that it has.
   * @param {ClipboardData} data
   */
  async #offer(data) {
    if (!this.#channel) {
      return false;
    }
    const confirmed = this.#expect(FORMAT_LIST_RESPONSE, 2);
    await Promise.all([this.#announce(data), this.#announce(data)]);
    return confirmed;
  }

  /** @type {(type: number, count: number) => Promise<boolean>} */
  #expect(type, count) {
    return new Promise((resolve) => {
      const settle = (/** @type {boolean} */ hasArrived) => {
        clearTimeout(timer);
        this.#expected = undefined;
        resolve(hasArrived);
      };
      const timer = setTimeout(settle, TIMEOUT, false);
      this.#expected = { type, count, settle };
    });
  }

  /** @param {number} type */
  #receive(type) {
    if (type === DATA_REQUEST && this.#hasReplaced) {
      this.#hasReplaced = false;
      this.onReplaced();
    }
    if (type === this.#expected?.type) {
      if (--this.#expected.count === 0) {
        this.#expected.settle(true);
      }
    } else if (type === FORMAT_LIST) {
      this.noteCopy();
    } else if (type === FORMAT_LIST_RESPONSE) {
      // Something else has been offered since, such as an upload.
      this.#isBorrowed = false;
    }
  }

  /** @param {ClipboardData} data */
  #withoutSurrogates(data) {
    const text = data.items().find((item) => item.mimeType() === "text/plain")?.value();
    const replaced = typeof text === "string" ? text.replace(SURROGATE_PAIRS, "\ufffd") : text;
    this.#hasReplaced = replaced !== text;
    if (!this.#hasReplaced) {
      return data;
    }
    const plain = new this.#backend.ClipboardData();
    plain.addText("text/plain", replaced);
    return plain;
  }
}

/**
 * Returns a replacement for the client's class of session builders, which shows each session and what its host copies.
 * @param {any} SessionBuilder
 */
export function observeSessions(SessionBuilder) {
  return class extends SessionBuilder {
    #text = latest;

    /** @param {(data: ClipboardData) => void} callback */
    remoteClipboardChangedCallback(callback) {
      return super.remoteClipboardChangedCallback((/** @type {ClipboardData} */ data) => {
        this.#text.noteCopy(data);
        callback(data);
      });
    }

    async connect() {
      const session = await super.connect();
      this.#text.attach(session);
      return session;
    }
  };
}
