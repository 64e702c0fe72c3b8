/*
 * Gets text to the host, as Unicode key events or through its clipboard.
 *
 * Defect: IronRDP has no call that types text, and reports neither when the host has taken note of a clipboard nor when
 * it has pasted from it. So this reads the clipboard channel (MS-RDPECLIP) beside the client.
 * Remove when it has such a call, and host-kind.js can go.
 */
import { littleEndian } from "../bytes.js";
import { HelperClipboard } from "./helper-clipboard.js";
import { hostKind } from "./host-kind.js";
import { channelChunk } from "./packets.js";

/** @typedef {{ items(): { mimeType(): string, value(): string | Uint8Array }[] }} ClipboardData */
/**
 * @typedef {object} Terms
 * @property {string} [session]
 * @property {boolean} mayPaste
 * @property {boolean} mayCopy
 * @property {() => void} onDesktopCopy called when the host announces a copy, and again if the page gets it
 * @property {import("./helper-clipboard.js").Outputs["onRefused"]} onRefused
 * @property {import("./helper-clipboard.js").Outputs["onBusy"]} onBusy
 */

const FIRST_CHUNK = 1;
const MONITOR_READY = 1;
const FORMAT_LIST = 2;
const FORMAT_LIST_RESPONSE = 3;
const DATA_REQUEST = 4;
const FIRST_FORMAT = 8;
const UNICODE_TEXT = 13;
const TIMEOUT = 5_000;
/** GNOME fetches every offer at once and keeps it, so nothing shows when a program has pasted. */
const GNOME_PASTE_DELAY = 500;
/** Emoji and rare Chinese characters, with what joins and modifies them. */
const SURROGATE_PAIRS = /[\u{10000}-\u{10ffff}](?:\ufe0f|\u200d.|\p{Emoji_Modifier})*/gu;

/** @type {RemoteText} */
let latest;
/**
 * What the user has last copied on either side, if the page has it, and the session in which a program still holds it.
 * @type {{ data?: ClipboardData, session?: string }}
 */
let copied = {};
/** The text that this computer's clipboard had when it was last sent or replaced. */
let localText = "";

/** Keeps what the user has copied from the next connection. */
export function forgetCopied() {
  copied = {};
  localText = "";
}

/** The text of one connection, which is the next one that the client makes. */
export class RemoteText {
  /** Called when the host pastes typed text in which characters had to be replaced. */
  onReplaced = () => {};
  /** @type {Terms} */
  terms = { mayPaste: false, mayCopy: false, onDesktopCopy() {}, onRefused() {}, onBusy() {} };
  /** @type {(data: ClipboardData) => void} puts what the desktop has copied on this computer's clipboard */
  saveLocally = () => {};
  #detour = new HelperClipboard({
    onRefused: (refusal) => this.#channel && this.terms.onRefused(refusal),
    onBusy: (done) => this.terms.onBusy(done),
    offerAgain: () => this.#channel && !this.#isBorrowed && this.offerAgain()
  });
  #backend;
  /** @type {any} */
  #session;
  /** @type {(data: ClipboardData) => Promise<void>} */
  #announce = async () => {};
  /** @type {import("./host-kind.js").HostKind | undefined} */
  #kind;
  #channel = 0;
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
    this.#session = session;
    this.#announce = session.onClipboardPaste.bind(session);
    session.onClipboardPaste = (/** @type {ClipboardData} */ data) => {
      localText = textOf(data);
      return this.#share(data, this.#announce);
    };
  }

  /** @param {import("../session-helper.js").SessionHelper} helper */
  useHelper(helper) {
    this.#detour.use(helper);
  }

  /** Fails whatever waits for the host. */
  close() {
    this.#channel = 0;
    this.#expected?.settle(false);
  }

  /** Whether this computer's clipboard has other text than the page knows of. */
  isNews(/** @type {string} */ text) {
    return text !== localText;
  }

  /**
   * Puts text of this computer's clipboard on the desktop's. Resolves when later keys can no longer overtake it.
   * @param {string} text
   */
  async setClipboard(text) {
    localText = text;
    // The gateway drops what is blocked, so nothing would confirm it.
    await this.#share(this.#plain(text), this.terms.mayPaste ? (data) => this.#offer(data) : this.#announce);
  }

  /** Offers what the user has last copied, unless a program of this session holds it, with its formatting. */
  offerAgain() {
    const { data, session } = copied;
    return data && !(session && session === this.terms.session)
      ? this.#share(data, this.#announce)
      : this.#announce(new this.#backend.ClipboardData());
  }

  /** @param {ClipboardData} data what the client has fetched from the desktop */
  receiveCopy(data) {
    if (this.#kind !== "xrdp-0.9" || !textItem(data) || this.#detour.accepts(textOf(data))) {
      this.#save(data);
    }
  }

  /** @param {Uint8Array} pdu the host's Demand Active PDU */
  activate(pdu) {
    this.#kind = hostKind(pdu);
  }

  /**
   * Returns whether the client must not get this packet.
   * @param {Uint8Array} packet a TPKT packet of the host
   */
  take(packet) {
    const chunk = channelChunk(packet);
    if (!chunk || !(chunk.flags & FIRST_CHUNK)) {
      return false;
    }
    const type = littleEndian(chunk.data, 0);
    this.#channel ||= type === MONITOR_READY ? chunk.channel : 0;
    if (chunk.channel !== this.#channel) {
      return false;
    }
    const isText = littleEndian(chunk.data, FIRST_FORMAT) === UNICODE_TEXT;
    if (type === FORMAT_LIST) {
      return this.#takeCopy(isText);
    }
    if (type === DATA_REQUEST && isText && this.#detour.refusal) {
      this.terms.onRefused(this.#detour.refusal);
    }
    this.#receive(type);
    return false;
  }

  get isGnome() {
    return this.#kind === "gnome";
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
    const typed = this.#kind === "xrdp-0.9" ? text.replace(SURROGATE_PAIRS, "\ufffd") : text;
    const data = this.#plain(typed);
    this.#hasReplaced = typed !== text;
    this.#detour.outdate();
    copied = { data: copied.data };
    if (!await this.#offer(data)) {
      return "unavailable";
    }
    this.#isBorrowed = true;
    if (this.isGnome) {
      pressPaste();
      await new Promise((resolve) => setTimeout(resolve, GNOME_PASTE_DELAY));
      return "pasted";
    }
    const requested = this.#expect(DATA_REQUEST, 1);
    pressPaste();
    if (!await requested) {
      copied = { data };
      this.#isBorrowed = false;
      return this.#channel ? "ignored" : "unavailable";
    }
    // The client answers the request in this task. The host confirms no data, but it handles messages in order.
    await new Promise((resolve) => setTimeout(resolve));
    await this.#offer(data);
    return "pasted";
  }

  /** Puts back what the user had copied before text was pasted. */
  async restore() {
    const own = this.#isBorrowed && copied.data;
    this.#isBorrowed = false;
    if (own) {
      await this.#share(own, (data) => this.#offer(data));
    }
  }

  /** @type {(data: ClipboardData, announce: (data: ClipboardData) => Promise<unknown>) => Promise<unknown>} */
  #share(data, announce) {
    copied = { data };
    this.#isBorrowed = this.#hasReplaced = false;
    return this.#kind === "xrdp-0.9" && this.terms.mayPaste
      ? this.#detour.offer(textOf(data), (isWithheld) => announce(isWithheld ? this.#plain("") : data))
      : announce(data);
  }

  /**
   * Notes that the host has announced a copy, and returns whether the page takes care of it in place of the client.
   * @param {boolean} isText as xrdp lists it
   */
  #takeCopy(isText) {
    if (isText && this.#detour.takeEcho()) {
      return true;
    }
    const earlier = copied;
    copied = {};
    this.#isBorrowed = this.#hasReplaced = false;
    this.#detour.outdate();
    this.terms.onDesktopCopy();
    const isTaken = isText && this.#kind === "xrdp-0.9" && this.terms.mayCopy && this.#detour.hasHelper;
    if (isTaken) {
      this.#detour.read().then((found) => {
        if (found?.isEcho) {
          copied = earlier;
        } else if (found) {
          this.#save(this.#plain(found.text));
        }
      });
    }
    return isTaken;
  }

  /** @param {ClipboardData} data */
  #save(data) {
    copied = { data, session: this.terms.session };
    localText = textOf(data);
    this.#isBorrowed = false;
    this.terms.onDesktopCopy();
    this.saveLocally(data);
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
    } else if (type === FORMAT_LIST_RESPONSE) {
      // Something else has been offered since, such as an upload.
      this.#isBorrowed = false;
    }
  }

  /** @type {(text: string) => ClipboardData} */
  #plain(text) {
    const data = new this.#backend.ClipboardData();
    data.addText("text/plain", text);
    return data;
  }
}

/** @param {ClipboardData} data */
function textItem(data) {
  return data.items().find((item) => item.mimeType() === "text/plain");
}

/** @param {ClipboardData} data */
function textOf(data) {
  return String(textItem(data)?.value() ?? "");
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
      this.#text.saveLocally = callback;
      return super.remoteClipboardChangedCallback((/** @type {ClipboardData} */ data) => this.#text.receiveCopy(data));
    }

    /*
     * Defect: a new connection gets what the element has last sent, even if the user has copied something else since.
     * Remove when it forgets that.
     */
    forceClipboardUpdateCallback() {
      return super.forceClipboardUpdateCallback(() => this.#text.offerAgain());
    }

    async connect() {
      const session = await super.connect();
      this.#text.attach(session);
      return session;
    }
  };
}
