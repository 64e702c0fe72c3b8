/*
 * Takes text past the clipboard of xrdp 0.9, through the session helper, or else refuses it.
 *
 * Defect: up to 0.9.23, xrdp keeps only the low byte of each character of a paste above 32 KiB. Every 0.9 discards a
 * paste that has a surrogate pair. Of a copied character it keeps only 16 bits, which the page cannot undo. And it
 * reads past the end of a copy that a program hands over in parts, which then gets more characters, or none.
 * Remove with host-kind.js.
 */
import { COPY, PASTE } from "../session-helper.js";

/** @typedef {{ problem: string, bytes?: number, characters?: number }} Refusal a message's key, and its limit */
/**
 * @typedef {object} Outputs
 * @property {(refusal: Refusal) => void} onRefused
 * @property {(done: Promise<unknown>) => void} onBusy keys would overtake the text until then
 * @property {() => void} offerAgain
 */

const MAX_PLAIN_CHARACTERS = 16_000;
/** Well below the size from which GTK copies in parts, since other toolkits begin earlier. */
const MAX_PLAIN_COPIED_BYTES = 64_000;
/** The limits of the helper's clipboard.py. */
const MAX_PASTED_BYTES = 1_000_000;
const MAX_COPIED_BYTES = 10_000_000;
/** After this the keyboard goes on working, and a paste says that the text has not arrived. */
const TIMEOUT = 15_000;
const BEYOND_16_BITS = /[\u{10000}-\u{10ffff}]/u;
/** What is left of emoji, and otherwise rare. Below it are the bullets of word processors. */
const CUT_EMOJI = /[\uf100-\ufaff]/;

/** The clipboard of one connection. */
export class HelperClipboard {
  #outputs;
  /** @type {import("../session-helper.js").SessionHelper | undefined} */
  #helper;
  /** @type {{ text: string, refusal?: Refusal, given?: Promise<unknown> } | undefined} while xrdp has no text for it */
  #withheld;
  /** How many texts the helper is putting on the clipboard. xrdp reports each as a copy. */
  #giving = 0;
  /** @type {string | undefined} the text whose report is yet to come */
  #unreported;
  /** Counts the offers and copies, each of which outdates the earlier ones. */
  #changes = 0;

  /** @param {Outputs} outputs */
  constructor(outputs) {
    this.#outputs = outputs;
  }

  /** @param {import("../session-helper.js").SessionHelper} helper */
  use(helper) {
    const isNew = !this.#helper;
    this.#helper = helper;
    if (isNew && this.#withheld) {
      this.#outputs.offerAgain();
    }
  }

  get hasHelper() {
    return this.#helper !== undefined;
  }

  /** Why a paste gets nothing now, if that is so. */
  get refusal() {
    return this.#withheld?.refusal;
  }

  /** Notes that the desktop's clipboard has something else now. */
  outdate() {
    this.#changes++;
    this.#withheld = undefined;
  }

  /**
   * Puts text on the desktop's clipboard.
   * @param {string} text
   * @param {(isWithheld: boolean) => Promise<unknown>} announce tells xrdp of the text, or else of an empty one,
   *   so that the earlier clipboard is not pasted
   */
  async offer(text, announce) {
    if (this.#withheld?.given && this.#withheld.text === text) {
      return this.#withheld.given;
    }
    this.outdate();
    if (text.length <= MAX_PLAIN_CHARACTERS && !BEYOND_16_BITS.test(text)) {
      return announce(false);
    }
    const bytes = new TextEncoder().encode(text);
    const refusal = this.#refusalOf(text, bytes);
    const announced = announce(true);
    if (refusal) {
      this.#withheld = { text, refusal };
      return announced;
    }
    const given = this.#giveInTime(bytes, announced);
    this.#withheld = { text, given };
    this.#unreported = text;
    this.#outputs.onBusy(given);
    return given;
  }

  /** Called for each copy that xrdp reports. Returns whether that was only the helper taking the clipboard. */
  takeEcho() {
    if (this.#giving > 0) {
      this.#unreported = undefined;
    }
    return this.#giving > 0;
  }

  /** Resolves with the text of the desktop's clipboard, unless that is outdated or refused. */
  async read() {
    const [change, echo] = [this.#changes, this.#unreported];
    this.#unreported = undefined;
    try {
      const reply = await this.#helper?.request(COPY, {});
      const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(reply?.data);
      return change === this.#changes && text ? { text, isEcho: text === echo } : undefined;
    } catch (error) {
      console.warn("clipboard:", error);
      if (change === this.#changes) {
        const isTooLong = error instanceof Error && error.message === "too-long";
        this.#outputs.onRefused({ problem: isTooLong ? "copyTooLarge" : "notCopied", bytes: MAX_COPIED_BYTES });
      }
      return undefined;
    }
  }

  /**
   * Whether copied text that has come through xrdp can be trusted.
   * @param {string} text
   */
  accepts(text) {
    const isTooLarge = !text || new TextEncoder().encode(text).length > MAX_PLAIN_COPIED_BYTES;
    const problem = isTooLarge ? "copyTooLarge" : CUT_EMOJI.test(text) && "emojiNotCopied";
    if (problem) {
      this.#outputs.onRefused({ problem, bytes: MAX_PLAIN_COPIED_BYTES });
    }
    return !problem;
  }

  /** @type {(text: string, bytes: Uint8Array) => Refusal | undefined} */
  #refusalOf(text, bytes) {
    if (this.#helper) {
      return bytes.length > MAX_PASTED_BYTES ? { problem: "pasteTooLarge", bytes: MAX_PASTED_BYTES } : undefined;
    }
    return text.length > MAX_PLAIN_CHARACTERS
      ? { problem: "pasteTooLong", characters: MAX_PLAIN_CHARACTERS }
      : { problem: "emojiNotPasted" };
  }

  /** @type {(bytes: Uint8Array, announced: Promise<unknown>) => Promise<void>} */
  async #giveInTime(bytes, announced) {
    const change = this.#changes;
    let timer;
    const late = new Promise((resolve) => timer = setTimeout(resolve, TIMEOUT, false));
    const hasArrived = await Promise.race([this.#give(bytes, announced), late]);
    clearTimeout(timer);
    if (!hasArrived && change === this.#changes) {
      this.#withheld = { text: "", refusal: { problem: "notPasted" } };
    }
  }

  /** @type {(bytes: Uint8Array, announced: Promise<unknown>) => Promise<boolean>} */
  async #give(bytes, announced) {
    const change = this.#changes;
    this.#giving++;
    try {
      // The client sends its announcement later in this task, and that must not come second.
      await announced.then(() => new Promise((resolve) => setTimeout(resolve)));
      await this.#helper?.request(PASTE, {}, undefined, bytes);
      return true;
    } catch (error) {
      console.warn("clipboard:", error);
      return false;
    } finally {
      // The helper has replaced what xrdp was offered meanwhile.
      if (--this.#giving === 0 && change !== this.#changes && !this.#withheld?.given) {
        this.#outputs.offerAgain();
      }
    }
  }
}
