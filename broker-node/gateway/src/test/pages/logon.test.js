// When a tab shows its screen, tries another host, or gives up. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Logon, OTHER_HOST } from "./logon.js";

const SEAT = { launch: "sealed", fence: "7", kind: "desktop", isNew: true, queued: 0 };
const CLOSED = { reason: "host_closed", wasShown: false };
const RUNNING = { state: "connected", started: true };
const UNDECIDED = [undefined, undefined, undefined];

function answer(verdict, status = 200) {
  globalThis.fetch = async () => new Response(JSON.stringify(verdict), { status });
}

async function failThrice({ logon = new Logon(0), isReturn = false, seat = SEAT } = {}) {
  const decisions = [];
  while (decisions.length < 3) {
    logon.attempt(seat, isReturn);
    decisions.push(await logon.ended(seat, CLOSED));
  }
  return decisions;
}

function connect(context, seat) {
  const tab = { watch: new Logon(0).attempt(seat, false), isShown: false };
  const timers = context.mock.method(globalThis, "setTimeout", (task) => tab.timeOut = task);
  const clipboardReady = new Promise((resolve) => tab.startClipboard = resolve);
  tab.watch.start({ clipboardReady, ended: new AbortController().signal }, () => tab.isShown = true);
  timers.mock.restore();
  return tab;
}

test("a click tries three hosts, and then names the cause", async () => {
  answer({ released: true, cause: "host_disk" });
  assert.deepEqual(await failThrice(), [OTHER_HOST, OTHER_HOST, "host_disk"]);
});

test("a reconnect, an application that has run, and a refused report lead to no other host", async () => {
  answer({ released: true, started: true });
  assert.deepEqual(await failThrice({ isReturn: true }), UNDECIDED);
  assert.deepEqual(await failThrice({ seat: { ...SEAT, kind: "application" } }), UNDECIDED);
  answer({ code: "invalid_argument" }, 405);
  assert.deepEqual(await failThrice(), UNDECIDED);
});

test("a refused password is not tried on another host", async () => {
  answer({ released: true, denied: true });
  assert.equal(await new Logon(0).ended(SEAT, CLOSED), "host_password_refused");
});

test("a session on a broken host is explained, and waited for if the user was at work", async () => {
  answer({ started: true, cause: "host_service_down" });
  assert.deepEqual(await failThrice(), [undefined, undefined, "kept:host_service_down"]);
  const logon = new Logon(0);
  await logon.ended(SEAT, { reason: "changed", wasShown: true });
  assert.deepEqual(await failThrice({ logon }), UNDECIDED);
});

test("an existing session is not shown on the brokers' word while its password may be refused", async (context) => {
  context.mock.method(performance, "now", () => 0);
  const tab = connect(context, { ...SEAT, isNew: false });
  tab.watch.update(RUNNING);
  assert.equal(tab.isShown, false);
  await tab.startClipboard();
  assert.equal(tab.isShown, true);
});

test("a new session without a clipboard is shown once its host has reported it", (context) => {
  const tab = connect(context, SEAT);
  tab.watch.update({ ...RUNNING, started: false });
  assert.equal(tab.isShown, false);
  tab.watch.update(RUNNING);
  assert.equal(tab.isShown, true);
});

test("a logon that shows nothing is given up", async (context) => {
  const tab = connect(context, SEAT);
  tab.timeOut();
  assert.equal(await tab.watch.failure, "no_desktop");
});

test("an application that fails leaves a host that has released its session", async (context) => {
  answer({ released: true });
  const { watch } = connect(context, { ...SEAT, kind: "application" });
  watch.update({ ...RUNNING, failedFence: SEAT.fence });
  assert.equal(await watch.failure, "launch_failed");
});

test("a missing account is named with its host once no other host is left", async () => {
  const refused = { reason: "no_account", wasShown: false };
  answer({ released: true, host: "h1" });
  assert.equal(await new Logon(0).ended(SEAT, refused), OTHER_HOST);
  answer({ released: true, host: "h2", lastHost: true });
  assert.equal(await new Logon(0).ended(SEAT, refused), "no_account@h2");
});

test("the help desk learns of a refusal by Windows, and no other host is tried", async (context) => {
  answer({ released: true });
  const calls = context.mock.method(globalThis, "fetch");
  assert.equal(await new Logon(0).ended(SEAT, { reason: "windows_password_expired", wasShown: false }), undefined);
  assert.match(calls.mock.calls[0].arguments[1].body, /windows_password_expired/);
});
