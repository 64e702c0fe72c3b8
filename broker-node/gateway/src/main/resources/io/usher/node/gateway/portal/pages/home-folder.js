// Uploads, downloads and printouts on a host whose session helper serves the user's home folder.
import { required } from "./elements.js";
import { pickFile } from "./file-picker.js";
import { dismiss, notify } from "./notice.js";
import { refusePrintout, showPrintout } from "./printouts.js";
import { SessionHelper } from "./session-helper.js";
import { language, text } from "./texts.js";
import { LIMITS, MAX_BYTES, describe, save } from "./transfers.js";

/** @typedef {import("./session-helper.js").Observer} Observer */

const TOPIC = "home folder";
const MAX_OFFERED = 5;
const FAILURES = new Map(Object.entries(
  { full: "homeFull", denied: "fileDenied", large: "tooLarge", interrupted: "transferInterrupted" }));

/** The home folder as one connection sees it. */
export class HomeFolder {
  #helper;
  #mayDownload;
  #ended;
  /** @type {string[]} */
  #offered = [];
  /** @type {string | undefined} */
  #latest;
  #isUploading = false;
  #transfers = 0;
  /** Whether the helper has announced itself. */
  isAvailable = false;

  /**
   * @param {import("./session-helper.js").Channel} channel
   * @param {boolean} mayDownload
   * @param {AbortSignal} ended
   */
  constructor(channel, mayDownload, ended) {
    this.#mayDownload = mayDownload;
    this.#ended = ended;
    this.#helper = new SessionHelper(channel, ended);
    this.#helper.onStatus = (status) => this.#update(status).catch((error) => console.warn("printouts:", error));
    required("pick-file").addEventListener("click", () => this.#pick(), { signal: ended });
    ended.addEventListener("abort", () => {
      required("pick-file").hidden = true;
      this.#offer({});
    });
  }

  get isBusy() {
    return this.#transfers > 0;
  }

  /** @param {File[]} files */
  async upload(files) {
    if (this.#isUploading) {
      notify("refusal", text("transferRunning"), { isError: true });
      return;
    }
    this.#isUploading = true;
    dismiss("uploaded");
    const saved = [];
    for (const file of files) {
      const name = await this.#run(TOPIC, "uploading", file.name, (observer) => this.#helper.upload(file, observer));
      if (name === undefined) {
        break;
      }
      saved.push({ name });
    }
    this.#isUploading = false;
    if (saved.length > 0) {
      notify("uploaded", text("uploadedToFolder", describe(saved)));
    }
  }

  async #pick() {
    const path = await pickFile((folder) => this.#helper.list(folder), this.#ended);
    if (path) {
      await this.#download(path);
    }
  }

  /** @param {string[]} path */
  async #download(path) {
    const name = path[path.length - 1];
    const content = await this.#run(`download ${path.join("/")}`, "downloading", name,
      (observer) => this.#helper.read(path, MAX_BYTES, observer));
    if (content) {
      save(content, name);
    }
    return content !== undefined;
  }

  /**
   * Shows the progress of a transfer, and its failure.
   * @template T
   * @param {string} topic
   * @param {"uploading" | "downloading"} label
   * @param {string} name
   * @param {(observer: Observer) => Promise<T>} transfer
   * @returns {Promise<T | undefined>} nothing if it has failed or is cancelled
   */
  async #run(topic, label, name, transfer) {
    const cancel = new AbortController();
    /** @param {number} progress */
    const onProgress = (progress) =>
      cancel.signal.aborted || notify(topic, text(label, { name }), { progress, onClose: () => cancel.abort() });
    this.#transfers++;
    try {
      onProgress(0);
      const result = await transfer({ signal: cancel.signal, onProgress });
      dismiss(topic);
      return cancel.signal.aborted ? undefined : result;
    } catch (error) {
      if (!cancel.signal.aborted) {
        console.warn(label, error);
        const failure = FAILURES.get(/** @type {Error} */ (error).message) ?? "transferFailed";
        notify(topic, text(failure, { ...LIMITS, name }), { isError: true });
      }
      return undefined;
    } finally {
      this.#transfers--;
    }
  }

  /** @param {import("./session-helper.js").Status} status */
  async #update({ latest }) {
    if (!this.isAvailable) {
      this.#helper.setLanguage(language).catch((error) => console.warn("language:", error));
    }
    this.isAvailable = true;
    required("pick-file").hidden = !this.#mayDownload;
    if (this.#mayDownload) {
      this.#offer(await this.#helper.printouts());
      return;
    }
    if (latest !== (this.#latest ?? latest)) {
      refusePrintout("printBlocked");
    }
    this.#latest = latest;
    await this.#helper.acknowledge();
  }

  /** @param {Record<string, string[]>} paths */
  #offer(paths) {
    const ids = Object.keys(paths).slice(0, MAX_OFFERED).reverse();
    this.#offered.filter((id) => !ids.includes(id)).forEach((id) => dismiss(`printout ${id}`));
    ids.filter((id) => !this.#offered.includes(id)).forEach((id) => this.#offerOne(id, paths[id]));
    this.#offered = ids;
  }

  /** @type {(id: string, path: string[]) => void} */
  #offerOne(id, path) {
    // A printout that is not deleted is offered again on the next connection.
    const remove = () => this.#helper.deletePrintout(id).catch((error) => console.warn("printouts:", error));
    const onDownload = async () => {
      dismiss(`printout ${id}`);
      if (await this.#download(path)) {
        await remove();
      } else if (this.#offered.includes(id)) {
        this.#offerOne(id, path);
      }
    };
    showPrintout(`printout ${id}`, path[path.length - 1], { onDownload, onCancel: remove });
  }
}
