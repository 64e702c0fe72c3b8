// The RDP client of a tab crashes again and again: TabStories.
import assert from "node:assert/strict";
import { awaitTerminal, inSession, open, signIn, withPage } from "./installed-site.mjs";
import { awaitMatch, crashAndAwaitRestart, crashClient, watchCrashes } from "./tab-picture.mjs";

const [portal, user, password] = process.argv.slice(2);

await withPage(async (page) => {
  const crashes = await watchCrashes(page);
  await signIn(page, portal, user, password);
  await open(page, "terminal");
  await awaitTerminal(page);
  const terminals = () => inSession(user, `pgrep -u ${user} -x xterm`);
  const before = await terminals();

  for (let restarts = 0; restarts < 2; restarts++) {
    await crashAndAwaitRestart(page);
    await awaitTerminal(page);
  }
  await crashClient(page);
  await page.getByText("The remote desktop viewer keeps crashing").waitFor();
  await page.screenshot({ path: "target/pictures/tab-crash.png" });

  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Try again" }).click()]);
  const picture = await awaitMatch(page, user);
  await page.keyboard.type("cat /etc/passwd\n");
  await awaitMatch(page, user, picture);
  assert.equal(await terminals(), before);
  assert.equal(crashes.length, 3);
}, { viewport: { width: 800, height: 600 } });
