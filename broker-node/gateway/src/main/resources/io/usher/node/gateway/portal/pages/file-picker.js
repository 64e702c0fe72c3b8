// The dialog in which the user chooses a file of the remote home folder.
import { element, symbol } from "./dom.js";
import { language, text } from "./texts.js";
import { formatSize } from "./transfers.js";

/** @typedef {import("./session-helper.js").Entry} Entry */
/** @typedef {(path: string[]) => Promise<{ entries: Entry[], hasMore: boolean }>} List */

/**
 * @param {List} list
 * @param {AbortSignal} ended closes the dialog
 * @returns {Promise<string[] | undefined>} the path of the file, unless the user closes the dialog
 */
export function pickFile(list, ended) {
  const content = element("div");
  const close = () => dialog.close();
  const dialog = element("dialog", { id: "file-picker", "aria-label": text("pickFile") },
    element("div", { class: "head" }, element("h1", {}, text("pickFile")), button(close, text("close"))), content);
  document.body.append(dialog);
  dialog.showModal();
  ended.addEventListener("abort", close);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      ended.removeEventListener("abort", close);
      dialog.remove();
      resolve(undefined);
    });
    showFolder(content, [], list, (path) => {
      resolve(path);
      close();
    });
  });
}

/** @type {(content: HTMLElement, path: string[], list: List, onChoice: (path: string[]) => void) => Promise<void>} */
async function showFolder(content, path, list, onChoice) {
  const open = (/** @type {string[]} */ folder) => showFolder(content, folder, list, onChoice);
  const parents = [text("homeFolder"), ...path]
    .map((name, depth) => button(() => open(path.slice(0, depth)), element("bdi", {}, name)));
  const [rows, note] = [element("ul"), element("p", { role: "status" })];
  content.replaceChildren(element("nav", {}, ...parents), rows, note);
  parents[path.length].focus();
  try {
    const { entries, hasMore } = await list(path);
    const { compare } = new Intl.Collator(language, { numeric: true });
    entries.sort((one, other) => Number(other.isFolder) - Number(one.isFolder) || compare(one.name, other.name));
    rows.append(...entries.map((entry) => row(entry, () => (entry.isFolder ? open : onChoice)([...path, entry.name]))));
    if (hasMore || entries.length === 0) {
      note.textContent = text(hasMore ? "newestFiles" : "emptyFolder", { count: entries.length });
    }
  } catch (error) {
    console.warn("folder:", error);
    note.textContent = text("folderUnreadable");
  }
}

/** @type {(entry: Entry, onClick: () => void) => HTMLElement} */
function row({ name, isFolder, size }, onClick) {
  const icon = symbol(isFolder ? "files" : "document");
  return element("li", {}, button(onClick, icon, element("bdi", {}, name), isFolder ? "" : formatSize(size)));
}

/** @type {(onClick: () => void, ...children: (Node | string)[]) => HTMLElement} */
function button(onClick, ...children) {
  const made = element("button", { class: "quiet" }, ...children);
  made.addEventListener("click", onClick);
  return made;
}
