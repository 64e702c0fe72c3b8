// Where a large download goes when the browser's dialog for saving does not open.
import assert from "node:assert/strict";
import { test } from "node:test";

Object.defineProperty(globalThis, "localStorage", { value: { getItem: () => "en" } });
globalThis.fetch = async () => Response.json({});
navigator.userActivation = { isActive: true };
const { openTarget } = await import("./download-target.js");

function openAfter(name) {
  globalThis.showSaveFilePicker = () => Promise.reject(new DOMException("refused", name));
  return openTarget("backup.tar", 2 ** 30);
}

test("a forbidden dialog leads to an ordinary download, and a cancelled one to none", async () => {
  assert.notEqual(await openAfter("NotAllowedError"), undefined);
  assert.equal(await openAfter("AbortError"), undefined);
});
