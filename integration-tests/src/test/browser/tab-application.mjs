// The tab follows an application while its window is covered, restored and maximized: TabStories.
import assert from "node:assert/strict";
import { copyBothWays } from "./clipboard-samples.mjs";
import { compose } from "./input-method.mjs";
import { inSession, onHost, open, signIn, withPage } from "./installed-site.mjs";
import { awaitMatch, awaitWindow, watchCrashes } from "./tab-picture.mjs";

const [portal, user, password] = process.argv.slice(2);

await withPage(async (page) => {
  const crashes = await watchCrashes(page);
  await signIn(page, portal, user, password);
  await open(page, "Mousepad");
  const editor = await awaitWindow(user, "Mousepad");
  let picture = await awaitMatch(page, user);

  await inSession(user, `wmctrl -i -r ${editor} -b remove,maximized_vert,maximized_horz`);
  picture = await awaitMatch(page, user, picture);
  // H.264 would tint white letters on a stronger colour.
  await inSession(user, "xterm -T Cover -bg '#202040' -fg white -hold -e cat /etc/passwd >/dev/null 2>&1 &");
  await awaitWindow(user, "Cover");
  picture = await awaitMatch(page, user, picture);
  await inSession(user, `wmctrl -i -r ${editor} -b add,maximized_vert,maximized_horz; wmctrl -i -a ${editor}`);
  await awaitMatch(page, user, picture);

  await page.reload();
  await awaitMatch(page, user);
  await page.mouse.click(300, 300);
  await compose(page, "日本😀");
  await page.keyboard.press("x");
  await page.keyboard.press("Control+a");
  // xrdp 0.9, as in Debian 12, cannot receive typed emoji.
  const expected = (await onHost("/usr/sbin/xrdp --version")).startsWith("xrdp 0.9") ? "日本\ufffdx" : "日本😀x";
  assert.equal(await inSession(user, "timeout 60 sh -c 'until xclip -o; do sleep 0.2; done'"), expected);
  await page.screenshot({ path: "target/pictures/tab-application.png" });
  await copyBothWays(page, (line) => inSession(user, line));
  assert.deepEqual([...crashes, ...page.faults], []);
}, { viewport: { width: 1100, height: 700 }, permissions: ["clipboard-read", "clipboard-write"] });
