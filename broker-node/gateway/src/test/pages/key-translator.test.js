// What the host gets for the keyboard events of each platform. PageScriptsTest runs this beside the portal's scripts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SCANCODES } from "./ironrdp/scancodes.js";
import { KeyTranslator } from "./key-translator.js";
import { LAYOUTS } from "./keyboard.js";
import { CHROME_OS, LINUX, MAC, WINDOWS, parseEvents } from "./keyboards.js";
import { chordsFor } from "./layouts.js";
import { random } from "./rdp-fixtures.js";

const MODIFIER = /^(Shift|Control|Alt|Meta)/;

// Records each key and click with the modifiers and locks that apply, and a modifier that is pressed alone.
class Host {
  down = new Set();
  actions = [];
  #locks = { caps: true, num: false };
  #alone;

  constructor(settings) {
    this.translator = new KeyTranslator(settings);
  }

  play(init) {
    const event = { ...init, getModifierState: (name) => init[`modifier${name}`] ?? false };
    const { translator } = this;
    const method = { keydown: "keyDown", keyup: "keyUp", click: "pointer", blur: "releaseAll" }[event.type];
    const result = translator[method](event);
    if (typeof result !== "string") {
      result.forEach((input) => this.#apply(input));
    } else if (chordsFor(translator.settings.layout, result)) {
      chordsFor(translator.settings.layout, result).forEach((codes) => this.press(codes));
    } else {
      this.actions.push(`text:${result}`);
    }
    if (event.type === "click") {
      this.#record("click");
    }
  }

  press(codes) {
    this.translator.chord(codes).forEach((input) => this.#apply(input));
  }

  #apply({ code, isDown, locks }) {
    const alone = this.#alone;
    this.#alone = undefined;
    if (locks) {
      assert.deepEqual([...this.down], [], "hosts differ in what a change of the locks does to pressed keys");
      this.#locks = locks;
    } else if (!isDown) {
      this.down.delete(code);
      this.#released(code, alone);
    } else if (MODIFIER.test(code)) {
      this.#alone = this.down.size === 0 ? code : undefined;
      this.down.add(code);
    } else {
      assert.ok(SCANCODES.has(code), code);
      this.#record(code, this.#locks.caps ? "caps:" : /^Numpad/.test(code) && !this.#locks.num ? "cursor:" : "");
      this.down.add(code);
    }
  }

  #released(code, alone) {
    if (code === alone) {
      this.actions.push(code);
    }
  }

  #record(action, lock = "") {
    this.#alone = undefined;
    this.actions.push(lock + [...[...this.down].filter((code) => MODIFIER.test(code)).sort(), action].join("+"));
  }
}

function actionsFor(settings, script) {
  const host = new Host(settings);
  parseEvents(script).forEach((event) => host.play(event));
  assert.deepEqual([...host.down], []);
  return host.actions.join(" ");
}

const PLATFORMS = [
  ["Windows", WINDOWS, { platform: "windows" }], ["macOS", MAC, { platform: "apple", hasMacKeys: true }],
  ["Linux", LINUX, { platform: "other" }], ["ChromeOS", CHROME_OS, { platform: "other" }]
];

for (const [platform, rows, settings] of PLATFORMS) {
  for (const [what, layout, browsers, script, expected] of rows) {
    test(`${platform}, ${browsers}, ${layout}: ${what}`, () => {
      assert.equal(actionsFor({ ...settings, layout }, script), expected);
    });
  }
}

test("without the Mac keys, Cmd is the Windows key and Option is Alt", () => {
  const script = "+MetaLeft::M +KeyE:e:M -MetaLeft +AltLeft::A ~KeyF:ƒ:A -AltLeft";
  assert.equal(actionsFor({ platform: "apple", layout: "en-US" }, script), "MetaLeft+KeyE AltLeft+KeyF");
});

test("a key without a code is typed as text, or found by its name", () => {
  const script = "~Unidentified:z ~Unidentified:Enter ~Unidentified:ü +ControlLeft::C ~Unidentified:a:C -ControlLeft";
  assert.equal(actionsFor({ platform: "other", layout: "de" }, script), "KeyY Enter BracketLeft ControlLeft+KeyA");
});

test("every Latin layout types all of ASCII, but for keys that not every Japanese keyboard has", () => {
  const ascii = Array.from({ length: 95 }, (_, at) => String.fromCharCode(32 + at));
  const missing = Object.keys(LAYOUTS).filter((layout) => layout !== "ru")
    .map((layout) => [layout, ascii.filter((character) => !chordsFor(layout, character)).join("")]);
  assert.deepEqual(missing.filter(([, characters]) => characters), [["es-419", "^`"], ["ja", "\\_|"]]);
});

test("accents are typed with dead keys, and a text is typed whole or not at all", () => {
  assert.deepEqual(chordsFor("de", "É^").map(String), ["Equal", "ShiftLeft,KeyE", "Backquote", "Space"]);
  assert.deepEqual(chordsFor("fr", "é^").map(String), ["Digit2", "AltRight,Digit9"]);
  for (const [layout, text] of [["en-US", "aé"], ["de", "a日"], ["de", "ŝ"], ["de", "¨"], ["de", "ˆ"], ["de", "\n"]]) {
    assert.equal(chordsFor(layout, text), undefined, text);
  }
});

const pick = (choices) => choices[random(choices.length)];
const KEYS = ["ShiftLeft", "ShiftRight", "ControlLeft", "ControlRight", "AltLeft", "AltRight", "AltRight:AltGraph",
  "AltLeft:Meta", "MetaLeft", "MetaRight", "CapsLock", "CapsLock:Control", "CapsLock:Escape", "ControlLeft:CapsLock",
  "NumLock", "KeyQ:q", "KeyQ:@", "KeyL:¬", "Equal:Dead", "Numpad7:7", "Numpad7:Home", "Tab", "AltRight:HangulMode"];

function randomEvent() {
  const [code, key = ""] = pick(KEYS).split(":");
  const flags = [..."SCAMGLN"].filter(() => random(3) === 0).join("");
  return parseEvents(random(10) === 0 ? `click::${flags}` : `${pick("+-")}${code}:${key}:${flags}`)[0];
}

test("whatever the events, nothing stays down once all keys are up or the focus is gone", () => {
  for (let round = 0; round < 5_000; round++) {
    const settings = { ...pick([...PLATFORMS.map((row) => row[2]), { platform: "apple" }]), layout: "de" };
    const host = new Host(settings);
    const events = Array.from({ length: 1 + random(12) }, randomEvent);
    events.forEach((event) => random(20) === 0 ? host.press(["AltLeft", "Tab"]) : host.play(event));
    // The releases of modifiers can get lost, so one event without flags has to be enough for them.
    const others = KEYS.filter((key) => !MODIFIER.test(key) || key.endsWith("Mode")).map((key) => `-${key}`);
    const end = pick(["blur", others.join(" "), `${others.join(" ")} click`]);
    parseEvents(end).forEach((event) => host.play(event));
    assert.deepEqual([...host.down], [], JSON.stringify({ settings, events, end }));
  }
});
