// How text gets to a host, in the cases that a real xrdp does not show. PageScriptsTest runs this.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as nextTask } from "node:timers/promises";
import { RemoteText } from "./ironrdp/remote-text.js";
import { onChannel, words } from "./rdp-fixtures.js";

const [MONITOR_READY, FORMAT_LIST, CONFIRMATION, DATA_REQUEST] = [1, 2, 3, 4];

const backend = {
  ClipboardData: class {
    addText(type, text) {
      this.text = text;
    }
  },
  InputTransaction: class extends Array {
    addEvent = this.push;
  },
  DeviceEvent: { unicodePressed: (character) => `+${character}`, unicodeReleased: (character) => `-${character}` }
};

function connect() {
  const sent = [];
  const remote = new RemoteText(backend);
  const session = { onClipboardPaste: ({ text }) => sent.push(text), applyInputs: (keys) => sent.push(...keys) };
  const receive = async (...types) => {
    for (const type of types) {
      remote.observe(Uint8Array.from(onChannel(1004, words(8, 0, 3, 0, type, 0, 0, 0))));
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
    session.onClipboardPaste({ text: "copied" });
    await receive(MONITOR_READY, CONFIRMATION);
    const outcome = remote.paste("日本", () => {});
    await receive(CONFIRMATION, CONFIRMATION, DATA_REQUEST, CONFIRMATION, CONFIRMATION, ...news);
    assert.equal(await outcome, "pasted");
    await Promise.all([remote.restore(), receive(CONFIRMATION, CONFIRMATION)]);
    assert.equal(sent.at(-1), last);
  }
});
