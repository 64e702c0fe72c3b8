// A slow application says that it is starting, and Xfce has the defaults of a session host: TabStories.
import assert from "node:assert/strict";
import { inSession, open, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password] = process.argv.slice(2);
const until = (condition) => inSession(user, `timeout 90 sh -c 'until ${condition}; do sleep 0.2; done'`);

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await open(page, "Ledger");
  const starting = page.getByText(/Starting .Ledger/);
  await starting.waitFor();
  await page.screenshot({ path: "target/pictures/tab-starting.png" });
  await inSession(user, "touch loaded");
  await starting.waitFor({ state: "hidden" });

  await page.getByRole("button", { name: "Open an application" }).click();
  await open(page, "Desktop");
  await until("wmctrl -lx | grep -q xfdesktop && wmctrl -lx | grep -q xfce4-panel");
  await page.waitForFunction(() => document.title === "Desktop · Usher");
  const icon = "/desktop-icons/file-icons/show-removable";
  assert.equal(await inSession(user, `xfconf-query -c xfce4-desktop -p ${icon}`), "false");
  await inSession(user, "xflock4");
  await page.getByText("Your desktop is locked.").waitFor();
  await page.locator("#name").fill(user);
  await page.locator("#password").fill(password);
  await page.keyboard.press("Enter");
  await page.waitForURL("**/desktop.html?*");
  await page.locator("#curtain").waitFor({ state: "hidden" });
  assert.equal(await inSession(user, "grep -c light-locker .xsession-errors || true"), "0");
}, { viewport: { width: 1100, height: 700 } });
