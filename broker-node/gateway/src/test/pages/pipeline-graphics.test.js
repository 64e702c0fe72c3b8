// The graphics pipeline, from the host's PDUs to the canvas. Stories compare it with the screens of real hosts.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  AVC420, GRAPHICS, PLANAR, answer, bitmap, command, create, data, fill, graphics, inFrame, longs, newPipeline,
  progressive, settle, surface, video, videoDecoders
} from "./pipeline-fixtures.js";
import { PICTURES, assertShows, long, mutate, random, words } from "./rdp-fixtures.js";
import { encodeTile } from "./remotefx-encoder.js";

const [RED, BLUE] = [[255, 0, 0], [0, 0, 255]];
const WHOLE = [0, 0, 64, 64];
const tile = (picture, options) => encodeTile(picture, 0, 0, { isRlgr3: false, isExtrapolated: true, ...options });

async function connect(devices) {
  const host = newPipeline(devices);
  await host.receive(create(GRAPHICS), graphics(surface(0, 64, 64)));
  return { ...host, screen: host.screens.get(0), send: (...commands) => host.receive(graphics(...commands)) };
}

test("H.264 is offered only if the browser has it", async () => {
  for (const [withVideo, flags] of [[true, 0x12], [false, 2]]) {
    assert.deepEqual(await newPipeline({ withVideo }).receive(create(GRAPHICS)),
      [answer(1, GRAPHICS, long(0)), answer(3, GRAPHICS, command(18, [1, 0, ...longs(0x80105, 4, flags)]))]);
  }
});

for (const [name, picture] of Object.entries(PICTURES)) {
  test(`${name} is decoded from both wavelets, and from a difference`, async () => {
    for (const isExtrapolated of [true, false]) {
      const { send, screen } = await connect();
      const draw = (...terms) => send(progressive([WHOLE], [tile(...terms)], { isExtrapolated }));
      await draw(picture, { isExtrapolated });
      assertShows(screen, picture);
      await draw(PICTURES.gradient, { isExtrapolated, earlier: picture });
      assertShows(screen, PICTURES.gradient);
    }
  });
}

test("a corner whose extrapolation is far beyond every colour is decoded", async () => {
  const { send, screen } = await connect();
  const corner = (x, y) => Array(3).fill(x >= 62 && y >= 62 && x !== y ? 0 : 255);
  await send(progressive([WHOLE], [tile(corner)]));
  assertShows(screen, corner);
});

test("each band has its own quantization, in the progressive codec's order", async () => {
  const { send, screen } = await connect();
  for (const [coarse, position] of [0, 2, 1, 3, 5, 4, 6, 8, 7, 9].entries()) {
    const factors = Array(3).fill(Array(10).fill(6).with(coarse, 8));
    const table = Array(3).fill(Array(5).fill(0x66).with(position >> 1, position & 1 ? 0x86 : 0x68)).flat();
    await send(progressive([WHOLE], [tile(PICTURES.noise, { factors })], { table }));
    assertShows(screen, PICTURES.noise, 32);
  }
});

test("a planar bitmap is decoded from raw planes and from runs", async () => {
  const { send, screen } = await connect();
  // Two values and 18 repetitions of the second; below them, differences of 2, -1 and then -1 again.
  const runs = [0x20, 10, 20, 0x21, 0x20, 4, 1, 0x21];
  await send(bitmap(0, PLANAR, [1, 1, 21, 3], [0x30, ...runs, ...runs, ...runs]),
    bitmap(0, PLANAR, [0, 5, 1, 6], [0, 9, 1, 2, 3]));
  assertShows(screen, (x, y) => {
    const grey = x > 0 && x < 21 && { 1: x === 1 ? 10 : 20, 2: x === 1 ? 12 : 19 }[y];
    return x === 0 && y === 5 ? [1, 2, 3] : grey ? [grey, grey, grey] : undefined;
  }, 0);
});

test("what is filled, copied and cached off the screen shows once its surface is mapped", async () => {
  const { send, screens } = await connect();
  await send(command(9, [...words(1, 4, 1), 0x20]), fill(1, RED, [0, 0, 1, 1]),
    command(6, [...words(1), ...longs(0, 0), ...words(7, 0, 0, 1, 1)]), fill(1, BLUE, [0, 0, 1, 1]),
    command(5, words(1, 1, 0, 0, 1, 1, 1, 1, 0)), command(7, words(7, 1, 1, 3, 0)),
    command(15, [...words(1, 0), ...longs(64, 0)]));
  assertShows(screens.get(64), (x) => [BLUE, BLUE, undefined, RED][x], 0);
});

test("a message is the same in fragments and in segments", async () => {
  const { receive, screen } = await connect();
  const commands = fill(0, RED, WHOLE);
  const segment = (bytes) => [...long(1 + bytes.length), 4, ...bytes];
  const message = [0xe1, ...words(2), ...long(commands.length), ...segment(commands.slice(0, 5)),
    ...segment(commands.slice(5))];
  await receive([0x24, GRAPHICS, ...words(message.length), ...message.slice(0, 9)], data(GRAPHICS, message.slice(9)));
  assertShows(screen, () => RED, 0);
});

test("commands and acknowledgement wait for a picture of H.264, of which only the region counts", async () => {
  const { send, receive, screen } = await connect({ withVideo: true });
  const frame = inFrame(7, bitmap(0, AVC420, WHOLE, video([0, 0, 2, 64])), fill(0, BLUE, [0, 0, 1, 64]));
  assert.deepEqual(await send(frame), []);
  videoDecoders.at(-1).finish(RED);
  assert.deepEqual(await receive(), [answer(3, GRAPHICS, command(13, longs(0, 7, 1)))]);
  assertShows(screen, (x) => [BLUE, RED][x], 0);
});

test("nothing is drawn after the connection has ended", async () => {
  const { pipeline, send, screen, failures } = await connect({ withVideo: true });
  await send(bitmap(0, AVC420, WHOLE, video(WHOLE)), fill(0, BLUE, WHOLE));
  videoDecoders.at(-1).finish(RED);
  pipeline.stop();
  await send(fill(0, BLUE, WHOLE));
  assertShows(screen, () => undefined);
  assert.deepEqual([failures, videoDecoders.at(-1).state], [[], "closed"]);
});

test("a decoder that fails or holds a picture back is a VideoError", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  for (const breakDown of [() => videoDecoders.at(-1).error("broken"), () => context.mock.timers.tick(5_000)]) {
    const { send, failures } = await connect({ withVideo: true });
    await send(bitmap(0, AVC420, WHOLE, video(WHOLE)));
    breakDown();
    await settle();
    assert.match(failures.join(), /^VideoError: the browser cannot decode/);
  }
});

const LARGEST = command(9, [...words(0, 8192, 8192), 0x20]);
for (const [expected, ...pdus] of [
  ["not codec 8", graphics(bitmap(0, 8, WHOLE, []))],
  ["not 16", graphics(command(16, []))],
  ["without bulk compression", data(GRAPHICS, [0xe0, 0x24, 0])],
  ["a tile in a single pass", graphics(progressive([WHOLE], [tile(() => RED)]).map(
    (byte, at, all) => byte === 0xc5 && all[at + 1] === 0xcc ? 0xc6 : byte))],
  ["tiles of 64 pixels that begin inside", graphics(progressive([WHOLE], [{ ...tile(() => RED), column: 1 }]))],
  ["inside its surface", graphics(bitmap(0, PLANAR, [0, 0, 65, 1], []))],
  ["pixels a side", graphics(surface(1, 8193, 1))],
  ["pixels in all", graphics(LARGEST, surface(1, 1, 1))],
  ["at most 16 surfaces", graphics(...Array.from({ length: 17 }, (_, id) => surface(id, 1, 1)))],
  ["fit the cache", graphics(LARGEST, command(6, [...words(0), ...longs(0, 0), ...words(1, 0, 0, 4096, 1025)]))],
  ["draws at most", graphics(...Array(3).fill(fill(0, RED, [0, 0, 8192, 8192])))],
  ["a message of at most", [0x28, GRAPHICS, ...long(2 ** 31)]],
  ["waits for the decoder", graphics(bitmap(0, AVC420, WHOLE, video(WHOLE))), ...Array(1 << 16).fill(graphics())]
]) {
  test(`the pipeline fails with "${expected}"`, async () => {
    const { pipeline, receive, failures } = await connect();
    pdus.forEach((pdu) => pipeline.receive(Uint8Array.from(pdu)));
    assert.deepEqual(await receive(graphics(inFrame(1))), []);
    assert.equal(failures.length, 1);
    assert.match(failures[0], new RegExp(`^RangeError: expected .*${expected}`));
  });
}

test("malformed graphics cause no other error than a refusal", async (context) => {
  context.mock.method(VideoDecoder.prototype, "decode", function () {
    this.finish(RED);
  });
  const valid = [
    progressive([WHOLE], [tile(PICTURES.gradient), tile(PICTURES["one dot"], { earlier: PICTURES.gradient })]),
    bitmap(0, PLANAR, [1, 1, 21, 2], [0x30, ...Array(3).fill([0x20, 10, 20, 0x21]).flat()]),
    bitmap(0, AVC420, WHOLE, video(WHOLE)), fill(0, RED, WHOLE), surface(1, 9, 9, 64),
    [...command(6, [...words(0), ...longs(0, 0), ...words(7, 0, 0, 1, 1)]), ...command(7, words(7, 0, 1, 3, 0))],
    command(5, words(0, 0, 0, 0, 1, 1, 1, 1, 0))].map((commands) => graphics(inFrame(1, commands)));
  let refused = 0;
  for (let round = 0; round < 4_000; round++) {
    const { pipeline, receive, failures } = await connect({ withVideo: true });
    await receive(mutate(valid[random(valid.length)]));
    pipeline.stop();
    failures.forEach((failure) => assert.match(failure, /^RangeError: (expected|a packet)/));
    refused += failures.length;
  }
  assert.ok(refused > 1_000 && refused < 3_900, `${refused} were refused`);
});
