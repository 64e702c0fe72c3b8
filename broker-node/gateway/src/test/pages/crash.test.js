// What counts as a crash, and how often the client is restarted. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";

const never = () => new Promise(() => {});
let loads = 0;

// Loads the module as a new page of the tab with this storage would.
async function load(storage = new Map(), href = "shadow.html?session=1") {
  const page = { listeners: {}, reports: [] };
  console.error = () => {};
  Object.assign(globalThis, {
    location: { href },
    addEventListener: (type, listener) => page.listeners[type] = listener,
    fetch: async (url, { body }) => {
      page.reports.push(JSON.parse(body).message);
      return new Response("{}");
    },
    sessionStorage: {
      getItem: (key) => storage.get(key) ?? null,
      setItem: (key, value) => storage.set(key, value),
      removeItem: (key) => storage.delete(key)
    }
  });
  return { ...page, ...await import(`./ironrdp/crash.js?${loads++}`) };
}

async function restart(storage) {
  const { restartClient } = await load(storage);
  return new Promise((resolve) => {
    location.reload = () => resolve("reloaded");
    restartClient(() => new Promise(() => resolve("asked")));
  });
}

test("a panic ends the connection, is reported once, and keeps the client from being used again", async () => {
  const { untilCrash, listeners, reports } = await load();
  const end = untilCrash(never);
  console.error("panicked at rfx.rs:\nout of range\n\nStack:\n\nError");
  listeners.error({ error: new WebAssembly.RuntimeError("unreachable") });
  assert.equal(await end, "client_crashed");
  assert.deepEqual(reports, ["panicked at rfx.rs:\nout of range"]);
  assert.equal(await untilCrash(assert.fail), "client_crashed");
});

test("a trap without a panic is a crash, and other errors are not", async () => {
  for (const [type, field] of [["error", "error"], ["unhandledrejection", "reason"]]) {
    const { listeners, reports } = await load();
    console.error("File index 3 out of range");
    listeners[type]({ [field]: new TypeError("of the page") });
    listeners[type]({ [field]: new WebAssembly.RuntimeError("unreachable") });
    assert.deepEqual(reports, ["RuntimeError: unreachable"]);
  }
});

test("the third crash in five minutes is left to the user, and a later one is not", async (context) => {
  const storage = new Map();
  for (const expected of ["reloaded", "reloaded", "asked"]) {
    assert.equal(await restart(storage), expected);
  }
  const later = Date.now() + 5 * 60_000;
  context.mock.method(Date, "now", () => later);
  assert.equal(await restart(storage), "reloaded");
});

test("only the next load of the same address counts as a restart", async () => {
  const storage = new Map();
  await restart(storage);
  assert.equal((await load(new Map(storage), "shadow.html?session=2")).isRestart, false);
  assert.equal((await load(storage)).isRestart, true);
  assert.equal((await load(storage)).isRestart, false);
});
