// How often a page asks, and what it gets again. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";

const listeners = {};
let now = 0;
let inputAt = Infinity;
performance.now = () => now;
globalThis.addEventListener = (type, listener) => listeners[type] = listener;
const { callAgain, pauseLongerIfUnused } = await import("./polling.js");

test("a page asks every 45 s while nobody uses it, and as usual from the next input on", async (context) => {
  context.mock.method(globalThis, "setTimeout", (run, milliseconds) => {
    now += milliseconds;
    if (now === inputAt) {
      listeners.keydown();
    }
    run();
  });
  inputAt = 150_000;
  const times = [];
  while (now < 180_000) {
    await pauseLongerIfUnused(15_000);
    times.push(now / 1_000);
  }
  assert.deepEqual(times, [15, 30, 45, 90, 135, 150, 165, 180]);
});

test("an answer that has only the known version stands for the earlier one", async () => {
  const answers = [{ version: "1", tiles: ["a"] }, { version: "1" }, { version: "2", tiles: [] }];
  const named = [];
  globalThis.fetch = async (_, { body }) => {
    named.push(JSON.parse(body).known);
    return Response.json(answers.shift());
  };
  for (const tiles of [["a"], ["a"], []]) {
    assert.deepEqual((await callAgain("tiles")).tiles, tiles);
  }
  assert.deepEqual(named, [undefined, "1", "1"]);
});
