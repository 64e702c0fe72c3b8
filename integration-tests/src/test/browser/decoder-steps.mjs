// Compares the picture in a tab with the host's screen pixel by pixel, and checks which decoder has drawn it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";

const DUMP_SCREEN = readFileSync(new URL("../python/dump_screen.py", import.meta.url), "utf8");
const TIMEOUT = 90_000;
// Of 255. xrdp's quantization changes no pixel by this much.
const TOLERANCE = 64;
const MEAN_TOLERANCE = 4;
const COLORED_TEXT = String.raw`for n in $(seq 300); do printf "\033[3$((n % 8));4$((n % 7))m%s" $((n * $$)); done`;

let backgrounds = 0;

// Returns BGRX pixels. "shell" runs a line in the user's session.
export async function hostScreen(shell) {
  const [width, height, pixels] = (await shell(`python3 - <<'END'\n${DUMP_SCREEN}END`)).split(" ");
  return { width: Number(width), height: Number(height), data: Buffer.from(pixels, "base64") };
}

// Runs in the page: the RGBA pixels as a data URL.
function readCanvas() {
  const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
  const reader = new FileReader();
  reader.readAsDataURL(new Blob([canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data]));
  return new Promise((resolve) => reader.onload = () => resolve(reader.result));
}

// Runs in the page. The fast decoder draws from a strip of 16 tiles.
function recordDecoders() {
  const { prototype } = CanvasRenderingContext2D;
  const put = globalThis.nativePut ??= prototype.putImageData;
  const draw = globalThis.nativeDraw ??= prototype.drawImage;
  globalThis.decoders = new Set();
  prototype.putImageData = function (image, ...place) {
    globalThis.decoders.add(image.width === 1024 && image.height === 64 ? "fast" : "IronRDP");
    put.call(this, image, ...place);
  };
  prototype.drawImage = function (image, ...place) {
    if (image.constructor.name === "VideoFrame") {
      globalThis.decoders.add("H.264");
    }
    draw.call(this, image, ...place);
  };
}

const worstChannel = (red, green, blue) => Math.max(Math.abs(red), Math.abs(green), Math.abs(blue));
// In H.264, four pixels share their color.
const brightness = (red, green, blue) => Math.abs(0.21 * red + 0.72 * green + 0.07 * blue);

// Waits until the tab shows the host's screen, and that has a pixel of the color, if one is given.
export async function awaitSamePixels(page, shell, rgb = [], errorOf = worstChannel) {
  for (const deadline = Date.now() + TIMEOUT; ; await pause(200)) {
    const { width, data: host } = await hostScreen(shell);
    const tab = Buffer.from((await page.evaluate(readCanvas)).split(",")[1], "base64");
    let [worst, mean] = [0, 0];
    const wrong = [];
    for (let at = 0; at < host.length; at += 4) {
      const error = errorOf(host[at + 2] - tab[at], host[at + 1] - tab[at + 1], host[at] - tab[at + 2]);
      worst = Math.max(worst, error);
      mean += 4 * error / host.length;
      if (error >= TOLERANCE) {
        wrong.push(at / 4);
      }
    }
    const result = `the tab differs from the host by ${mean.toFixed(2)} on average, and by ${worst.toFixed()} at most`;
    if (host.includes(Buffer.from(rgb).reverse()) && worst < TOLERANCE && mean < MEAN_TOLERANCE) {
      console.log(result);
      return;
    }
    const places = wrong.slice(0, 5).map((at) => `${at % width},${Math.floor(at / width)}`).join(" ");
    assert.ok(Date.now() < deadline, `${result}; wrong pixels: ${wrong.length}, the first at ${places}`);
  }
}

// Opens a terminal with text in many colors.
export async function checkDecoder(page, shell, expected) {
  const errorOf = expected === "H.264" ? brightness : worstChannel;
  await awaitSamePixels(page, shell, [], errorOf);
  await page.evaluate(recordDecoders);
  const background = Buffer.of(201, 77, 13 + 40 * backgrounds++);
  await shell(`xterm -hold -geometry 70x31+333+77 -bg '#${background.toString("hex")}' \
    -e sh -c '${COLORED_TEXT}' >/dev/null 2>&1 &`);
  await awaitSamePixels(page, shell, background, errorOf);
  assert.deepEqual(await page.evaluate(() => [...globalThis.decoders]), [expected]);
}
