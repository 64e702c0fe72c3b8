// Transfers through a scripted session helper. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { describeFile, download, upload } from "./file-streams.js";
import { fourBytes, join } from "./bytes.js";
import { random } from "./rdp-fixtures.js";
import { SessionHelper } from "./session-helper.js";
import { TimeLeft } from "./time-left.js";
import { TransferWindow } from "./transfer-window.js";

const KEY = "k".repeat(16);
const CONTENT = Buffer.from(Uint32Array.from({ length: 150_001 }, (_, at) => at).buffer);

// Answers as tab.py does, late and in random pieces. A connection ends after a number of requests.
class Host {
  received = Buffer.alloc(0);
  version = "1";
  saved = [];
  types = [];
  maxOpen = 0;
  connections = 0;

  constructor({ lifetime = () => Infinity } = {}) {
    Object.assign(this, { lifetime });
  }

  transfer(fields) {
    return { connect: async () => this.connect(), signal: new AbortController().signal, onProgress() {}, ...fields };
  }

  connect() {
    const [end, open] = [new AbortController(), []];
    let [token, left] = [0, this.lifetime(this.connections++)];
    const tokenText = () => String(token).padStart(16, "0");
    const encode = (fields, data = []) => {
      const body = join([Buffer.from(`${JSON.stringify({ ...fields, token: tokenText() })}\n`), data]);
      return join([Buffer.from("USHR"), fourBytes(body.length), body]);
    };
    const answerAll = () => {
      let stream = join(open.splice(0).filter(() => left-- > 0).map((message) => {
        assert.ok([KEY, tokenText()].includes(message.toString("latin1", 2, 18)), "in turn");
        assert.ok(message.length > 1_600, "longer than a chunk");
        token++;
        const newline = message.indexOf("\n", 22);
        return encode(...this.#answer(JSON.parse(message.subarray(22, newline)), message.subarray(newline + 1)));
      }));
      stream = left > 0 ? stream : stream.subarray(0, random(stream.length));
      for (let length; stream.length > 0; stream = stream.subarray(length)) {
        length = 1 + random(random(2) ? 9 : 3_000);
        channel.onData(stream.subarray(0, length));
      }
      return left > 0 || end.abort();
    };
    const send = (message) => {
      this.maxOpen = Math.max(this.maxOpen, open.push(Buffer.from(message)));
      return open.length === 1 && setTimeout(answerAll, 2);
    };
    const channel = this.channel = { send };
    const helper = new SessionHelper(channel, end.signal);
    this.announce = () => channel.onData(encode({ status: {} }));
    this.refuse = () => {
      open.length = 0;
      token++;
      this.announce();
    };
    this.announce();
    return helper;
  }

  #answer({ type, offset, length, name }, data) {
    this.types.push(type);
    if (type === "read") {
      const part = CONTENT.subarray(offset, offset + length);
      return [{ size: CONTENT.length, version: this.version }, part];
    }
    if (type !== "write") {
      return [{ key: KEY, offset: this.received.length, name: this.saved[0]?.name, paths: {} }];
    }
    this.received = Buffer.concat([this.received, data]);
    assert.equal(this.received.length, offset + data.length);
    if (name) {
      this.saved.push({ name, content: this.received });
    }
    return [this.error ? { error: this.error } : { name }];
  }
}

async function read(host, onWrite = () => {}) {
  const [parts, transfer] = [[], host.transfer()];
  const file = { path: ["file"], ...await describeFile(["file"], transfer) };
  await download(file, async (data) => onWrite(parts.push(data)), transfer);
  return Buffer.concat(parts);
}

test("files arrive whole and once, wherever connections end", async () => {
  for (let round = 0; round < 12; round++) {
    const host = new Host({ lifetime: () => 2 + random(14) });
    const content = CONTENT.subarray(0, [0, 65_536, CONTENT.length][round % 3]);
    assert.equal(await upload(new File([content], "a"), host.transfer()), "a");
    assert.deepEqual(host.saved, [{ name: "a", content }]);
    assert.ok(CONTENT.equals(await read(host)));
    assert.ok(host.maxOpen > 1);
  }
});

test("a download fails if the file changes, and waits for a slow disk", async () => {
  const host = new Host();
  await assert.rejects(read(host, () => host.version = "2"), /changed/);
  host.types = [];
  let onStall;
  read(host, () => new Promise(() => onStall()));
  await new Promise((resolve) => onStall = resolve);
  await host.connect().printouts();
  assert.ok(host.types.filter((type) => type === "read").length <= 6, String(host.types));
});

test("an upload that is cancelled or fails is deleted", async () => {
  const [host, cancel] = [new Host(), new AbortController()];
  const file = new File([CONTENT], "a");
  await assert.rejects(upload(file, host.transfer({ signal: cancel.signal, onProgress: () => cancel.abort() })));
  assert.deepEqual([host.saved, host.types.at(-1)], [[], "cancel"]);
  Object.assign(host, { error: "full", types: [] });
  await assert.rejects(upload(file, host.transfer()), /full/);
  assert.deepEqual([host.saved, host.types.at(-1)], [[], "cancel"]);
});

test("a request that was out of turn does not hold up the next", async () => {
  const host = new Host();
  const helper = host.connect();
  const [first, second] = [helper.printouts(), helper.printouts()];
  host.refuse();
  await assert.rejects(first, /failed/);
  assert.deepEqual(await second, {});
});

test("a host cannot fill the page's memory with one message", () => {
  const host = new Host();
  host.connect();
  assert.throws(() => host.channel.onData(join([Buffer.from("USHR"), fourBytes(1 << 30)])), RangeError);
});

// Sends for 20 simulated seconds, and returns the share of the line that is used and the longest wait of a key.
function simulate(megabits, roundTrip) {
  const [window, open, bytesPerMillisecond] = [new TransferWindow(), [], megabits * 125];
  let [now, freeAt, sent, longest] = [0, 0, 0, 0];
  while (now < 20_000) {
    while (window.admits(0)) {
      const bytes = window.partBytes;
      freeAt = Math.max(freeAt, now) + bytes / bytesPerMillisecond;
      longest = Math.max(longest, freeAt - now);
      open.push({ at: freeAt + roundTrip, bytes, onAnswer: window.sent(bytes, now) });
    }
    const { at, bytes, onAnswer } = open.shift();
    [now, sent] = [at, sent + bytes];
    onAnswer(now);
  }
  return { share: sent / now / bytesPerMillisecond, longest };
}

test("the window fills a line without making keys wait", () => {
  for (const [megabits, roundTrip] of [[20, 40], [20, 5], [10, 150], [100, 40], [500, 1]]) {
    const { share, longest } = simulate(megabits, roundTrip);
    assert.ok(share > 0.9 && longest < 100, JSON.stringify({ megabits, roundTrip, share, longest }));
  }
});

test("the time left follows the recent rate", () => {
  const timeLeft = new TimeLeft();
  const estimates = [[0, 0], [0.25, 500], [0.5, 1_000], [0.5, 20_000], [0.75, 30_000], [0.125, 31_000]]
    .map(([share, time]) => timeLeft.estimate(share, time));
  assert.deepEqual(estimates, [undefined, undefined, 1, undefined, 10, undefined]);
});
