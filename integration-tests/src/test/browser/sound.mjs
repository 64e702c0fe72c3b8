// A program in the session plays a tone, and the page plays it too, or says that it cannot: SoundStories.
import assert from "node:assert/strict";
import { inSession, open, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password, resource, expected] = process.argv.slice(2);

const PITCH = 440;
// Through the PulseAudio protocol, like browsers and most players.
const PLAY = `python3 -c '
import array, math, sys
second = array.array("h", (int(16000 * math.sin(math.tau * ${PITCH} * at / 44100)) for at in range(44100)))
while True: sys.stdout.buffer.write(second)
' 2>/dev/null | pacat --rate=44100 --channels=1 >>.xsession-errors 2>&1 &`;

// Runs in the page: adds up the seconds of played samples that are audible and, by their zero crossings, of this pitch.
function listenFor(pitch) {
  const { start } = AudioBufferSourceNode.prototype;
  globalThis.secondsHeard = 0;
  AudioBufferSourceNode.prototype.start = function (when) {
    const levels = this.buffer.getChannelData(0);
    const periods = levels.filter((level, at) => level >= 0 && levels[at - 1] < 0).length;
    if (Math.abs(periods - pitch * this.buffer.duration) <= 1 && levels.some((level) => level > 0.1)) {
      globalThis.secondsHeard += this.buffer.duration;
    }
    start.call(this, when);
  };
}

await withPage(async (page) => {
  await page.addInitScript(listenFor, PITCH);
  await signIn(page, portal, user, password);
  await open(page, resource);
  await page.getByRole("button", { name: "Keys and settings" }).click();
  assert.equal(await page.getByText("isn’t set up for sound").isVisible(), expected === "notice");
  if (expected === "tone") {
    await inSession(user, PLAY);
    await page.waitForFunction(() => globalThis.secondsHeard > 1, null, { polling: 100 });
    await inSession(user, `pkill -u ${user} -x pacat`);
  }
});
