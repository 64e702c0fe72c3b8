// Dynamic channels, monitors and the microphone.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  AUDIO, DISPLAY, GRAPHICS, answer, create, data, graphics, longs, newPipeline, surface
} from "./pipeline-fixtures.js";
import { long, mutate, newStream, onChannel, random, words } from "./rdp-fixtures.js";

const format = (tag, channels = 2) => [...words(tag, channels), ...longs(44_100, 176_400), ...words(4, 16, 0)];
const formats = (...offered) => data(AUDIO, [2, ...longs(offered.length, 0), ...offered.flat()]);
const OPEN = data(AUDIO, [3, ...longs(2048, 0), ...format(1)]);
const monitor = (flags, x, width) => longs(flags, x, 0, width, 480, 0, 0, 0, 100, 100);

test("the host gets a version without compression, and a refusal for a channel that the page lacks", async () => {
  assert.deepEqual(await newPipeline().receive([0x50, 0, 3, 0], create(9, "rdpdr"), create(AUDIO), data(9, [1])),
    [[0x50, 0, 2, 0], answer(1, 9, long(0xc0000001)), answer(1, AUDIO, long(0xc0000001))]);
});

test("monitors are asked for once the host is ready, unless it already has them", async () => {
  const { pipeline, receive } = newPipeline();
  const [small, wide] = [{ width: 640, height: 480 }, { width: 800, height: 480 }];
  await receive(create(GRAPHICS), graphics(surface(0, 640, 480)), create(DISPLAY));
  assert.equal(pipeline.arrange([wide]), false);
  await receive(data(DISPLAY, longs(5, 20, 16, 4096, 2048)));
  assert.equal(pipeline.arrange([small]), true);
  assert.deepEqual(await receive(), []);

  pipeline.arrange([small, wide]);
  // Before the host has answered.
  pipeline.arrange([small]);
  assert.deepEqual(await receive(), [
    answer(3, DISPLAY, [...longs(2, 96, 40, 2), ...monitor(1, 0, 640), ...monitor(0, 640, 800)]),
    answer(3, DISPLAY, [...longs(2, 56, 40, 1), ...monitor(1, 0, 640)])]);
});

test("the microphone records from the host's Open until the channel closes", async () => {
  const recordings = [];
  const { receive } = newPipeline({ record: (rate, onSamples, ended) => recordings.push({ rate, onSamples, ended }) });
  const replies = await receive(create(AUDIO), data(AUDIO, [1, ...long(1)]), formats(format(0x55), format(1)));
  assert.deepEqual(replies.at(-1), answer(3, AUDIO, [2, ...longs(1, 27), ...format(1)]));
  assert.equal(recordings.length, 0);

  await receive(OPEN, OPEN);
  const [{ rate, onSamples, ended }] = recordings;
  assert.deepEqual([recordings.length, rate], [1, 44_100]);
  onSamples(Float32Array.of(2, -0.5, ...Array(1150).fill(0)));
  const sent = (await receive()).filter((pdu) => pdu[5] === 6);
  assert.ok(sent.every(({ length }) => length <= 1600));
  assert.deepEqual(sent.flatMap((pdu) => pdu.slice(6)), words(32767, 32767, -16383, -16383, ...Array(2300).fill(0)));

  assert.deepEqual(await receive([0x40, AUDIO]), [answer(4, AUDIO)]);
  onSamples(Float32Array.of(1));
  assert.deepEqual([ended.aborted, await receive()], [true, []]);
});

test("a host without a usable format gets no list, but a closed channel", async () => {
  const { receive } = newPipeline({ record: assert.fail });
  const replies = await receive(create(AUDIO), formats(format(0x55), format(1, 0)), OPEN);
  assert.deepEqual(replies.slice(1), [answer(4, AUDIO)]);
});

test("malformed PDUs cause no other error than a refusal", async () => {
  const valid = [[0x50, 0, 2, 0], create(AUDIO), formats(format(0x55), format(1)), OPEN, create(DISPLAY),
    [0x24, DISPLAY, ...words(3), 1], data(DISPLAY, [2, 3]), [0x40, AUDIO]];
  let refused = 0;
  for (let round = 0; round < 3_000; round++) {
    const { receive, failures } = newPipeline({ record: (rate, onSamples) => onSamples(Float32Array.of(0)) });
    const at = random(valid.length);
    await receive(...valid.with(at, mutate(valid[at])));
    failures.forEach((failure) => assert.match(failure, /^RangeError: (expected|a packet)/));
    refused += failures.length;
  }
  assert.ok(refused > 300, `${refused} were refused`);
});

test("the RDP client gets xrdp's short Deactivate All at its full length", () => {
  assert.deepEqual(newStream()(onChannel(1003, words(6, 0x16, 1002))),
    [...onChannel(1003, [...words(13, 0x16, 1002, 0, 0, 1), 0])]);
});
