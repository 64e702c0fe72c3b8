// What all ways of transferring files have in common.
import { element } from "./dom.js";
import { language, text } from "./texts.js";

/** For what is in the browser's memory until it is complete. */
export const MAX_BYTES = 500_000_000;
export const MAX_HOME_BYTES = 50_000_000_000;
export const MAX_FILES = 100;
export const LIMITS = { count: MAX_FILES, size: formatSize(MAX_BYTES) };
export const HOME_LIMITS = { count: MAX_FILES, size: formatSize(MAX_HOME_BYTES) };

/** @param {number} bytes */
export function formatSize(bytes) {
  const [unit, factor] = bytes < 1e6 ? ["kilobyte", 1e3] : bytes < 1e10 ? ["megabyte", 1e6] : ["gigabyte", 1e9];
  return new Intl.NumberFormat(language, { style: "unit", unit }).format(Math.ceil(bytes / factor));
}

/** @param {{ name: string }[]} files */
export function describe(files) {
  return { name: files.length === 1 ? files[0].name : text("fileCount", { count: files.length }) };
}

/**
 * Hands a file to the browser as a download. Shown instead, it could run scripts as the portal.
 * @param {Blob} content
 * @param {string} name
 */
export function save(content, name) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  element("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}
