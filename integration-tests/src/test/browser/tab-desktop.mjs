// The tab follows an Xfce desktop while windows are covered and maximized: TabStories.
import assert from "node:assert/strict";
import { newPage } from "./browser.mjs";
import { checkDecoder } from "./decoder-steps.mjs";
import { withFirefox } from "./firefox.mjs";
import { inSession, open, signIn, withPage } from "./installed-site.mjs";
import { awaitMatch, awaitWindow, watchCrashes } from "./tab-picture.mjs";

const [portal, user, password, decoder = "fast"] = process.argv.slice(2);
const shell = (line) => inSession(user, line);
const viewport = { width: 1100, height: 700 };

await withPage(async (page) => {
  const crashes = await watchCrashes(page);
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  await inSession(user, "mkfifo lines; xterm -T Covered -geometry 60x15+200+150 -e cat lines - >/dev/null 2>&1 &");
  await awaitWindow(user, "Covered");
  let picture = await awaitMatch(page, user);

  await inSession(user, "mousepad /etc/passwd >/dev/null 2>&1 &");
  const editor = await awaitWindow(user, "Mousepad");
  picture = await awaitMatch(page, user, picture);
  await inSession(user, `wmctrl -i -r ${editor} -b add,maximized_vert,maximized_horz; wmctrl -i -a ${editor}`);
  await awaitMatch(page, user, picture);

  await page.reload();
  picture = await awaitMatch(page, user);
  // What a covered window draws reaches the tab as an empty region.
  await inSession(user, "top -b -n 5 -d 0.2 >lines");
  await inSession(user, "wmctrl -a Covered");
  await awaitMatch(page, user, picture);
  await checkDecoder(page, shell, decoder);
  await page.screenshot({ path: "target/pictures/tab-desktop.png" });
  assert.deepEqual([...crashes, ...page.faults], []);
}, { viewport });

await withFirefox(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true, viewport });
  page.setDefaultTimeout(120_000);
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  // Its H.264 has wrong colours, which the page notices.
  await checkDecoder(page, shell, "fast");
  assert.deepEqual(page.faults, []);
}, new URL(portal).hostname);
