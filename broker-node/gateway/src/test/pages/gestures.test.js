// What touch gestures do. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Gestures } from "./gestures.js";
import { Zoom } from "./zoom.js";

function screen(covered = 0) {
  const sent = [];
  const zoom = new Zoom();
  zoom.resize({ width: 800, height: 600, covered });
  const gestures = new Gestures({
    zoom, toArea: (point) => point, toDesktop: ({ x, y }) => ({ x, y }), send: (inputs) => sent.push(...inputs)
  });
  const perform = (type, [clientX, clientY], magnitudes, time = 0) => {
    const [first, ...rest] = magnitudes.map(([magnitudeX, magnitudeY]) =>
      ({ type, clientX, clientY, magnitudeX, magnitudeY }));
    gestures.start(first, time);
    rest.forEach((gesture) => gestures.move(gesture));
    gestures.end(first);
  };
  return { perform, zoom, sent, notches: () => sent.filter((input) => "notches" in input) };
}

test("a quick second tap nearby clicks on the same pixel", () => {
  const { perform, sent } = screen();
  [[100, 0], [110, 200], [110, 1_000], [200, 1_100]].forEach(([x, time]) => perform("onetap", [x, 50], [[]], time));
  assert.deepEqual(sent.filter((input) => "x" in input).map(({ x }) => x), [100, 100, 110, 200]);
});

test("two fingers scroll in small steps too, along the axis that they mostly follow", () => {
  const { perform, notches } = screen();
  perform("twodrag", [400, 300], [[0, 0], [20, -30], [45, -60], [50, -90]]);
  assert.deepEqual(notches(), Array(2).fill({ notches: 1, isVertical: true }));
});

test("a pinch keeps its centre, and two fingers then move the picture before they scroll", () => {
  const { perform, zoom, notches } = screen();
  perform("pinch", [200, 100], [[64, 0], [128, 0], [256, 0]]);
  assert.deepEqual([zoom.scale, zoom.offset], [4, { x: -600, y: -300 }]);
  perform("twodrag", [400, 300], [[0, 0], [0, 350]]);
  assert.deepEqual([zoom.offset, notches()], [{ x: -600, y: 0 }, [{ notches: -1, isVertical: true }]]);
  perform("pinch", [700, 500], [[300, 0], [10, 0]]);
  assert.deepEqual([zoom.scale, zoom.offset], [1, { x: 0, y: 0 }]);
});

test("what a touch keyboard covers can be pulled into view", () => {
  const { perform, zoom } = screen(250);
  perform("twodrag", [400, 300], [[0, 0], [0, -280]]);
  assert.equal(zoom.offset.y, -250);
  zoom.resize({ width: 800, height: 600, covered: 0 });
  assert.equal(zoom.offset.y, 0);
});
