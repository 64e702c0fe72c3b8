// A program in the session plays a tone, and the page plays it too, or says that it cannot: SoundStories.
import assert from "node:assert/strict";
import { inSession, open, signIn, withPage } from "./installed-site.mjs";
import { PITCH, RATE, TONE, listenFor } from "./tone.mjs";

const [portal, user, password, resource, expected] = process.argv.slice(2);

// Through the PulseAudio protocol, like browsers and most players.
const PLAY = `${TONE} | pacat --rate=${RATE} --channels=1 >>.xsession-errors 2>&1 &`;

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
