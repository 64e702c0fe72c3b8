// What surrounds the browser's decoder of H.264: the colours, a sharp still picture, and the speed of the line.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LineGauge } from "./pipeline/line-gauge.js";
import { withColours } from "./pipeline/video-colours.js";
import {
  AVC420, GRAPHICS, bitmap, create, graphics, newPipeline, settle, surface, video
} from "./pipeline-fixtures.js";
import { mutate } from "./rdp-fixtures.js";

const frameWith = (parameters) => Uint8Array.fromHex(`00000001${parameters}0000000168ce0fc80000016588`);

// From x264, the second with cropping and an aspect ratio. The results are those of FFmpeg's h264_metadata.
const PARAMETERS = [
  ["6742c020da014016e840000003004000001e23c60ca8",
    "6742c020da014016e9b808680a000003000200000300f11e306540"],
  ["6764002aacb403c0113f2ffe000e000a20000003002000000f11e30654",
    "6764002aacb403c0113f2ffe000e000adc043405000003000100000300788f1832a0"]
];

test("sequence parameters get RDP's colours, unless they have some", () => {
  for (const [plain, coloured] of PARAMETERS) {
    assert.deepEqual(withColours(frameWith(plain)), frameWith(coloured));
    assert.deepEqual(withColours(frameWith(coloured)), frameWith(coloured));
  }
});

test("malformed sequence parameters are left to the decoder", () => {
  for (let round = 0; round < 20_000; round++) {
    const frame = Uint8Array.from(mutate([...frameWith(PARAMETERS[round % PARAMETERS.length][0])]));
    assert.ok(withColours(frame).length < 2 * frame.length + 8);
  }
});

// "draw" sends a frame for the second monitor, lets time pass, and resolves with the areas that were asked for.
async function connect(context) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  context.mock.method(VideoDecoder.prototype, "decode", function () {
    this.finish([0, 0, 0]);
  });
  const asked = [];
  const { pipeline, receive } = newPipeline({ refresh: (area) => asked.push(Object.values(area)) });
  await receive(create(GRAPHICS), graphics(surface(1, 64, 64, 100)));
  async function draw(edges, bytes, time) {
    await receive(graphics(bitmap(1, AVC420, [0, 0, 64, 64], video(edges, Array(bytes).fill(0)))));
    context.mock.timers.tick(time);
    await settle();
    return asked.splice(0);
  }
  return { pipeline, draw, asked };
}

async function countRequests(draw, answerBytes) {
  let count = 0;
  while ((await draw([0, 0, 8, 8], answerBytes, 200)).length > 0 && count < 100) {
    count++;
  }
  return count;
}

test("what a motion has drawn is asked for again once it is over, until the answers are small", async (context) => {
  const { draw } = await connect(context);
  assert.deepEqual(await draw([0, 0, 64, 64], 100, 1_000), []);
  assert.deepEqual(await draw([2, 2, 4, 4], 9_000, 199), []);
  assert.deepEqual(await draw([6, 6, 8, 9], 9_000, 200), [[102, 2, 6, 7]]);
  assert.equal(await countRequests(draw, 100), 4);
  assert.deepEqual(await draw([9, 9, 10, 10], 9_000, 200), [[109, 9, 1, 1]]);
});

test("the requests end although the answers stay large, and with the connection", async (context) => {
  const { draw, pipeline, asked } = await connect(context);
  assert.equal(await countRequests(draw, 9_000), 30);
  await draw([0, 0, 8, 8], 9_000, 0);
  pipeline.stop();
  context.mock.timers.tick(1_000);
  assert.deepEqual(asked, []);
});

test("a line is slow or fast only if many large frames agree", () => {
  const verdicts = (...frames) => {
    const given = [];
    const gauge = new LineGauge((isSlow) => given.push(isSlow));
    frames.flatMap(([count, ...frame]) => Array(count).fill(frame)).forEach((frame) => gauge.measure(...frame));
    return given;
  };
  assert.deepEqual(verdicts([8, 50_000, 80], [8, 50_000, 20], [8, 50_000, 0]), [true, false]);
  assert.deepEqual(verdicts([7, 50_000, 80], [1, 50_000, 5], [99, 5_000, 80]), []);
});
