// How text gets to a host, in the cases that a real xrdp does not show. PageScriptsTest runs this.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as nextTask } from "node:timers/promises";
import { RemoteText } from "./ironrdp/remote-text.js";
import { onChannel, words } from "./rdp-fixtures.js";

const [MONITOR_READY, FORMAT_LIST, CONFIRMATION, DATA_REQUEST] = [1, 2, 3, 4];
const UNICODE_TEXT = 13;
const XRDP_CODEC = Buffer.from("e64caf1bed9e0c43869acb8b37b66237", "hex");

const backend = {
  ClipboardData: class {
    addText(type, text) {
      this.text = text;
    }

    items() {
      return [{ mimeType: () => "text/plain", value: () => this.text }];
    }
  },
  InputTransaction: class extends Array {
    addEvent = this.push;
  },
  DeviceEvent: { unicodePressed: (character) => `+${character}`, unicodeReleased: (character) => `-${character}` }
};

function plain(text) {
  return Object.assign(new backend.ClipboardData(), { text });
}

function connect() {
  const sent = [];
  const remote = new RemoteText(backend);
  const session = {
    onClipboardPaste: async ({ text }) => sent.push(text),
    applyInputs: (keys) => sent.push(...keys)
  };
  const receive = async (...types) => {
    for (const type of types) {
      remote.take(Uint8Array.from(onChannel(1004, words(12, 0, 3, 0, type, 0, 4, 0, UNICODE_TEXT, 0))));
      await nextTask().then(nextTask);
    }
  };
  remote.attach(session);
  return { remote, session, sent, receive };
}

test("a host without xrdp's codec gets Unicode key events", () => {
  const { remote, sent } = connect();
  remote.activate(Uint8Array.from(words(0x1b, 6, 1)));
  remote.typeUnicode("日😀");
  assert.equal(remote.takesUnicode, true);
  assert.deepEqual(sent, ["+日", "-日", "+😀", "-😀"]);
});

test("Ctrl+V is not pressed until the host is known to have the text", async () => {
  const { remote, receive } = connect();
  assert.equal(await remote.paste("日本", assert.fail), "unavailable");
  await receive(MONITOR_READY);
  const outcome = remote.paste("日本", assert.fail);
  await receive(CONFIRMATION);
  remote.close();
  assert.equal(await outcome, "unavailable");
});

test("the earlier clipboard is put back, unless the host has copied or got an upload since", async () => {
  for (const [news, last] of [[[], "copied"], [[FORMAT_LIST], "日本"], [[CONFIRMATION], "日本"]]) {
    const { remote, session, sent, receive } = connect();
    session.onClipboardPaste(plain("copied"));
    await receive(MONITOR_READY, CONFIRMATION);
    const outcome = remote.paste("日本", () => {});
    await receive(CONFIRMATION, CONFIRMATION, DATA_REQUEST, CONFIRMATION, CONFIRMATION, ...news);
    assert.equal(await outcome, "pasted");
    await Promise.all([remote.restore(), receive(CONFIRMATION, CONFIRMATION)]);
    assert.equal(sent.at(-1), last);
  }
});

// The test answers the requests to the helper.
async function connectToOldXrdp(terms = {}) {
  const host = connect();
  const [requests, saved, refusals] = [[], [], []];
  const request = (kind) => new Promise((resolve, reject) => requests.push({ kind, resolve, reject }));
  const onRefused = ({ problem }) => refusals.push(problem);
  Object.assign(host.remote.terms, { session: "s1", mayPaste: true, mayCopy: true, onRefused }, terms);
  host.remote.saveLocally = ({ text }) => saved.push(text);
  host.remote.activate(XRDP_CODEC);
  await host.receive(MONITOR_READY);
  const copy = (text) => {
    host.session.onClipboardPaste(plain(text));
    return nextTask().then(nextTask);
  };
  const answer = (text = "") => {
    requests.at(-1).resolve({ data: Buffer.from(text) });
    return nextTask();
  };
  return { ...host, requests, saved, refusals, copy, answer, announceHelper: () => host.remote.useHelper({ request }) };
}

test("text that was refused goes to a helper that announces itself later, once", async () => {
  const host = await connectToOldXrdp();
  await host.copy("😀");
  host.announceHelper();
  await nextTask().then(nextTask);
  await host.answer();
  await host.copy("😀");
  await host.receive(DATA_REQUEST);
  assert.deepEqual([host.sent, host.requests.length, host.refusals], [["", ""], 1, []]);
});

test("the helper's own text does not replace this computer's clipboard, however late xrdp reports it", async () => {
  const host = await connectToOldXrdp();
  host.announceHelper();
  await host.copy("😀");
  await host.receive(FORMAT_LIST);
  await host.answer();
  await host.copy("😎");
  await host.answer();
  for (const saved of [[], ["😎"]]) {
    await host.receive(FORMAT_LIST);
    await host.answer("😎");
    assert.deepEqual(host.saved, saved);
  }
});

test("a slow helper does not bring back an earlier text, in either direction", async () => {
  const host = await connectToOldXrdp();
  host.announceHelper();
  await host.copy("😀");
  await host.copy("later");
  await host.answer();
  assert.deepEqual(host.sent, ["", "later", "later"]);

  await host.receive(FORMAT_LIST);
  await host.copy("latest");
  await host.answer("from the desktop");
  assert.deepEqual(host.saved, []);
});

test("a helper that fails leads to a refusal, in either direction", async (context) => {
  context.mock.method(console, "warn", () => {});
  const host = await connectToOldXrdp();
  host.announceHelper();
  await host.copy("😀");
  host.requests[0].reject(new Error("failed"));
  await host.receive(CONFIRMATION, DATA_REQUEST, FORMAT_LIST);
  host.requests[1].reject(new Error("failed"));
  await nextTask();
  assert.deepEqual([host.sent, host.saved, host.refusals], [[""], [], ["notPasted", "notCopied"]]);
});

test("the helper is not asked for what the gateway would drop, which would hold up its other requests", async () => {
  const host = await connectToOldXrdp({ mayPaste: false, mayCopy: false });
  host.announceHelper();
  await host.copy("😀");
  await host.receive(FORMAT_LIST);
  assert.deepEqual(host.requests, []);
});

test("what was copied in one session is offered to another, but not to the same", async () => {
  (await connectToOldXrdp()).remote.receiveCopy(plain("copied"));
  for (const [session, offered] of [["s1", undefined], ["s2", "copied"]]) {
    const host = await connectToOldXrdp({ session });
    await host.remote.offerAgain();
    assert.deepEqual(host.sent, [offered]);
  }
});
