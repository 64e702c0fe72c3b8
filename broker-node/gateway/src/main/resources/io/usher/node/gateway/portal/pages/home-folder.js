// Uploads, downloads and printouts on a host whose session helper serves the user's home folder.
import { required } from "./elements.js";
import { pickFile } from "./file-picker.js";
import { downloadFile, uploadFiles, useLink } from "./home-transfers.js";
import { dismiss } from "./notice.js";
import { refusePrintout, showPrintout } from "./printouts.js";
import { language } from "./texts.js";

const MAX_OFFERED = 5;

/** The home folder as one connection sees it. */
export class HomeFolder {
  #helper;
  #terms;
  /** @type {string[]} */
  #offered = [];
  /** @type {string | undefined} */
  #latest;
  /** Whether the helper has announced itself. */
  isAvailable = false;
  onAvailable = () => {};

  /**
   * @param {import("./session-helper.js").SessionHelper} helper
   * @param {Omit<import("./home-transfers.js").Link, "helper">} terms
   */
  constructor(helper, terms) {
    const { ended } = this.#terms = terms;
    this.#helper = helper;
    this.#helper.onStatus = (status) => this.#update(status).catch((error) => console.warn("printouts:", error));
    required("pick-file").addEventListener("click", () => this.#pick(), { signal: ended });
    ended.addEventListener("abort", () => {
      required("pick-file").hidden = true;
      this.#offer({});
    });
  }

  /** @param {File[]} files */
  upload(files) {
    return uploadFiles(this.#terms.session, files);
  }

  async #pick() {
    const path = await pickFile((folder) => this.#helper.list(folder), this.#terms.ended);
    if (path) {
      await downloadFile(this.#terms.session, path);
    }
  }

  /** @param {import("./session-helper.js").Status} status */
  async #update({ latest }) {
    if (!this.isAvailable) {
      this.#helper.setLanguage(language).catch((error) => console.warn("language:", error));
      this.isAvailable = true;
      useLink({ ...this.#terms, helper: this.#helper });
      this.onAvailable();
    }
    const mayDownload = !this.#terms.blocked.download;
    required("pick-file").hidden = !mayDownload;
    if (mayDownload) {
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
      if (await downloadFile(this.#terms.session, path)) {
        await remove();
      } else if (this.#offered.includes(id)) {
        this.#offerOne(id, path);
      }
    };
    showPrintout(`printout ${id}`, path[path.length - 1], { onDownload, onCancel: remove });
  }
}
