// Bitmaps that are wider than their rectangle.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fastPath, mutate, newStream, onChannel, words } from "./rdp-fixtures.js";

const COMPRESSED = 0x401;

// An update for a rectangle that is "visible" pixels wide.
const bitmap = ([visible, width, height], depth, flags, data) =>
  [...words(1, 1, 10, 20, 9 + visible, 19 + height, width, height, depth, flags, data.length), ...data];
const thrice = (plane) => [...plane, ...plane, ...plane];

const CASES = {
  "uncompressed": [
    bitmap([2, 4, 2], 16, 0, words(1, 2, 3, 4, 5, 6, 7, 8)), bitmap([2, 2, 2], 16, 0, words(1, 2, 5, 6))],
  "planar with alpha, subsampling and a compression header": [
    bitmap([1, 4, 1], 32, 1, [...words(0, 14, 4, 16), 0x09, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 0]),
    bitmap([1, 1, 1], 32, COMPRESSED, [0x09, 1, 5, 9, 11, 0])],
  "planar with short and long runs": [
    bitmap([3, 20, 2], 32, COMPRESSED, [0x30, ...thrice([0x13, 7, 0x01, 0x20, 4, 3, 0x21])]),
    bitmap([3, 3, 2], 32, COMPRESSED, [0x20, ...thrice([7, 7, 7, 9, 5, 5]), 0])],
  "interleaved, with colors": [
    bitmap([2, 4, 4], 16, COMPRESSED,
      [0x82, ...words(1, 0x302), 0xf3, ...words(6, 4), 0xe2, ...words(5, 6), 0xfd, 0xfe, 0x62, ...words(7)]),
    bitmap([2, 2, 4], 16, 0, words(1, 0x302, 4, 4, 5, 6, 0xffff, 0))],
  "interleaved, with the row above": [
    bitmap([4, 8, 7], 8, COMPRESSED, [0x08, 0x02, 0x06, 0xc1, 1, 0x27, 0xd1, 2, 0x09, 0x40, 7, 0x02, 0xf9, 0xfa]),
    bitmap([4, 4, 7], 8, 0,
      [0, 0, 0, 0, 0, 0, 255, 0, 1, 1, 254, 1, 3, 1, 254, 3, 3, 3, 254, 3, 1, 1, 254, 3, 3, 1, 252, 3])]
};

for (const [name, [padded, cropped]] of Object.entries(CASES)) {
  test(`${name}: is cropped on both paths, and only if it is padded`, () => {
    const onSlowPath = onChannel(1003, [...words(18 + padded.length, 0x17, 1002, 0, 0, 0x100, 0, 2, 0), ...padded]);
    for (const packet of [fastPath(1, padded), onSlowPath, fastPath(1, cropped)]) {
      assert.deepEqual(newStream()(packet), fastPath(1, cropped));
    }
  });

  test(`${name}: malformed data are refused, or stay within the size of a bitmap`, () => {
    for (let round = 0; round < 500; round++) {
      let passed = [];
      try {
        passed = newStream()(fastPath(1, mutate(padded)));
      } catch (error) {
        assert.match(String(error), /^RangeError: a (packet|bitmap)/);
      }
      assert.ok(passed.length < 0x10100);
    }
  });
}

test("an interleaved bitmap that ends in a foreground run is decoded without padding too", () => {
  assert.deepEqual(newStream()(fastPath(1, bitmap([4, 4, 1], 24, COMPRESSED, [0x24]))),
    fastPath(1, bitmap([4, 4, 1], 24, 0, Array(12).fill(255))));
});
