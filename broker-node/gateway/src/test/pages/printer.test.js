// The print jobs of Windows hosts. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { collectPrintJobs } from "./ironrdp/printer.js";

function startJobs(count) {
  const results = [];
  const printer = collectPrintJobs(
    new AbortController().signal, (pdf) => results.push(pdf.text()), (reason) => results.push(reason));
  const ids = [...Array(count).keys()];
  ids.forEach(printer.onJobStart);
  const finish = async () => {
    for (const id of ids) {
      await printer.onJobComplete(id);
    }
    return Promise.all(results);
  };
  return { printer, write: (id, text) => printer.onJobData(id, Buffer.from(text)), finish };
}

test("jobs stay apart, another format is refused, and an empty job is ignored", async () => {
  const { write, finish } = startJobs(4);
  [[0, "%P"], [1, "%PDF-b"], [2, "%!PS-Adobe"], [0, "DF-a"]].forEach(([id, text]) => write(id, text));
  assert.deepEqual(await finish(), ["%PDF-a", "%PDF-b", "printFailed"]);
});

test("a job beyond a limit fails once, and spares the others", async () => {
  const { printer, write, finish } = startJobs(17);
  [0, 1, 16].forEach((id) => write(id, `%PDF-${id}`));
  printer.onJobData(0, new Uint8Array((128 << 20) - 6));
  write(0, "the rest");
  assert.deepEqual(await finish(), ["printFailed", "printFailed", "%PDF-1"]);
});
