// When a silent socket counts as lost. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { watchLiveness } from "./liveness.js";

const answers = async () => ({ ok: true, json: async () => ({}) });
const lacksMajority = async () => ({ ok: false, json: async () => ({ code: "unavailable" }) });
const timesOut = () => Promise.reject(new Error("timeout"));

// Runs the watch's timer 100 times on a simulated clock. The socket gets a message at multiples of "heartbeat".
async function simulate({ site = answers, heartbeat = Infinity, tick = 500, bufferedAmount = 0, replaceable = true }) {
  const result = { lostAt: undefined, sent: 0 };
  const socket = Object.assign(new EventTarget(),
    { OPEN: 1, CLOSED: 3, readyState: 1, bufferedAmount, send: () => result.sent++ });
  let now = 0;
  let timer;
  performance.now = () => now;
  Object.assign(globalThis, { fetch: site, setInterval: (run) => timer = run, clearInterval: () => timer = undefined });
  watchLiveness(socket, () => result.lostAt = now, () => replaceable);
  while (timer && now < 100 * tick) {
    now += tick;
    timer();
    await settle();
    if (now % heartbeat === 0) {
      socket.dispatchEvent(new Event("message"));
    }
  }
  return result;
}

test("an idle page keeps sending, and is content with slow heartbeats", async () => {
  assert.deepEqual(await simulate({ heartbeat: 2_000 }), { lostAt: undefined, sent: 100 });
});

test("a silent socket is given up early if the site answers promptly", async () => {
  assert.equal((await simulate({})).lostAt, 3_000);
});

test("a slow line, a lost majority, a full send buffer and a file transfer get the whole time", async () => {
  for (const terms of [{ site: timesOut }, { site: lacksMajority }, { bufferedAmount: 1 }, { replaceable: false }]) {
    assert.equal((await simulate(terms)).lostAt, 8_500);
  }
});

test("time in which a hidden tab did not run is not taken for silence", async () => {
  assert.equal((await simulate({ tick: 60_000, heartbeat: 120_000 })).lostAt, undefined);
});
