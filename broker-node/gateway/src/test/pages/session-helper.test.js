// Transfers that go wrong. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fourBytes, join } from "./ironrdp/bytes.js";
import { SessionHelper } from "./session-helper.js";

const observer = { signal: new AbortController().signal, onProgress() {} };

// A helper that gives these replies, each with two bytes of data, and then ends the connection.
function connect(...replies) {
  const end = new AbortController();
  const requests = [];
  const channel = {
    send(message) {
      requests.push(/"type":"(\w+)"/.exec(Buffer.from(message))[1]);
      if (replies.length === 0) {
        end.abort();
      }
      const body = Buffer.from(`${JSON.stringify({ ...replies.shift(), token: `${requests.length}` })}\nab`);
      channel.onData(join([Buffer.from("USHR"), fourBytes(body.length), body.subarray(0, 3)]));
      channel.onData(body.subarray(3));
    }
  };
  return { helper: new SessionHelper(channel, end.signal), requests, channel };
}

test("a download is complete or fails with its reason", async () => {
  const part = { size: 4, version: "1" };
  const read = (...replies) => connect(...replies).helper.read(["file"], 4, observer);
  assert.equal(await (await read(part, part)).text(), "abab");
  await assert.rejects(read(part, { ...part, version: "2" }), /failed/);
  await assert.rejects(read({ ...part, size: 5 }), /large/);
  await assert.rejects(read(part), /interrupted/);
  await assert.rejects(read({ error: "denied" }), /denied/);
});

test("a request that was out of turn does not hold up the next", async () => {
  const { helper } = connect({ status: {} }, { paths: {} });
  const [first, second] = [helper.printouts(), helper.printouts()];
  await assert.rejects(first, /failed/);
  assert.deepEqual(await second, {});
});

test("a cancelled upload is deleted", async () => {
  const { helper, requests } = connect({}, {});
  const cancel = new AbortController();
  await assert.rejects(
    helper.upload(new Blob([new Uint8Array(1e6)]), { signal: cancel.signal, onProgress: () => cancel.abort() }));
  assert.deepEqual(requests, ["write", "cancel"]);
});

test("a host cannot fill the page's memory with one message", () => {
  assert.throws(() => connect().channel.onData(join([Buffer.from("USHR"), fourBytes(1 << 30)])), RangeError);
});
