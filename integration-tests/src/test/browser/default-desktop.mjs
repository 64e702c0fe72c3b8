// Every entry of Xfce works or is not there, and a session that fails says why: DefaultDesktopStories.
import assert from "node:assert/strict";
import { awaitScreen, inSession, onHost, open, openConsole, signIn, usher, withPage } from "./installed-site.mjs";

const [story, portal, user, password] = process.argv.slice(2);

const HIDDEN = [
  "obconf", "thunar-volman-settings", "tint2", "tint2conf", "xfce-display-settings", "xfce4-color-settings",
  "xfce4-mail-reader"
];
// The first is checked with the panel. The second is the lab's own RDP client, which needs arguments.
const NOT_STARTED = /xfce4-session-logout|xfreerdp/;

// As in a menu, the first file of a name counts.
const LIST_ENTRIES = `
  IFS=:; for folder in $XDG_DATA_DIRS; do find "$folder/applications" -name '*.desktop' -printf '%f %p\\n'; done |
    awk '!seen[$1]++ { print $2 }' | xargs grep -LE '^(NoDisplay=true|Hidden=true|NotShowIn=.*XFCE)'`;
const WINDOWS = "wmctrl -lx | grep -vE ' (xfce4-panel.* xfce4-panel|xfdesktop.Xfdesktop .*)$'";

const until = (condition) => inSession(user, `timeout 90 sh -c "until ${condition}; do sleep 0.2; done"`);
// The panel's button with the user's name comes last.
const awaitDesktop = () =>
  until("wmctrl -lx | grep -q xfdesktop && xwininfo -root -tree | grep -qE 'wrapper.* [0-9]{2}x2[0-9][+]'");

async function openDesktop(page) {
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  await awaitDesktop();
}

async function startEveryEntry(page) {
  await openDesktop(page);
  const entries = (await inSession(user, LIST_ENTRIES)).split("\n");
  assert.ok(entries.length > 20, entries.join());
  assert.deepEqual(HIDDEN.filter((name) => entries.some((file) => file.endsWith(`/${name}.desktop`))), []);
  for (const entry of entries.filter((file) => !NOT_STARTED.test(file))) {
    console.log(entry);
    await inSession(user, `gio launch ${entry} >/dev/null 2>&1`);
    await until(WINDOWS);
    const window = await inSession(user, WINDOWS);
    assert.doesNotMatch(window, /Error|Warning|Authenticat|Choose Preferred/, entry);
    await inSession(user, `wmctrl -i -c ${window.split(" ")[0]}`);
    await until(`! ${WINDOWS}`);
  }
}

// "Log Out" must follow "Lock Screen" in the panel's menu, and be all that its dialog can do.
async function logOutAtThePanel(page) {
  for (const action of ["power-off", "reboot", "reboot-multiple-sessions", "suspend", "hibernate"]) {
    const status = await inSession(user, `pkcheck --process $$ --action-id org.freedesktop.login1.${action}; echo $?`);
    assert.equal(status.at(-1), "1", `${action} is refused without a prompt`);
  }
  const { x, y, width } = await page.locator("canvas").boundingBox();
  await page.mouse.click(x + width - 10, y + 12);
  await until("xdotool search --onlyvisible --class wrapper | xargs -n1 xprop -id | grep -q _POPUP_MENU");
  await page.screenshot({ path: "target/pictures/desktop-actions.png" });
  await inSession(user, "xdotool key Down Down Return");
  await until("xdotool search --onlyvisible --name '^xfce4-session$'");
  await page.screenshot({ path: "target/pictures/desktop-log-out.png" });
  await page.keyboard.press("Enter");
  await page.getByText("You have been logged off from the desktop.").waitFor();
}

async function crash(page, program) {
  await onHost('pkill -SEGV -u "$1" -x "$2"', user, program);
  await page.getByText("Your session has crashed").waitFor();
  await page.screenshot({ path: "target/pictures/tab-session-crashed.png" });
}

async function startAgain(page, button) {
  await page.getByRole("button", { name: button }).click();
  await awaitScreen(page);
  await awaitDesktop();
}

async function crashAndLogOut(page, browser) {
  await openDesktop(page);
  // Leaves a profile with Xfce's own actions, as release 1.0.0 did.
  await inSession(user, "xfconf-query -c xfce4-panel -l | grep 'plugin-.*/items' | while read -r name; do " +
    "! xfconf-query -c xfce4-panel -p $name | grep -q lock-screen || xfconf-query -c xfce4-panel -p $name -r; done");
  await crash(page, "xfce4-session");
  const helpDesk = await browser.newPage({ ignoreHTTPSErrors: true });
  await openConsole(helpDesk, portal);
  await helpDesk.getByRole("searchbox", { name: "User, host" }).fill(user);
  await helpDesk.keyboard.press("Enter");
  await helpDesk.getByText(/A session crashed .* on h1/).waitFor();
  await helpDesk.screenshot({ path: "target/pictures/console-crashed.png", fullPage: true });
  await helpDesk.close();

  await startAgain(page, "Start again");
  await logOutAtThePanel(page);
  await startAgain(page, "Reconnect");
  await crash(page, "Xorg");
  const problems = (await usher("user", "problems", user)).stdout;
  assert.deepEqual(problems.match(/crashed|gone-from-host/g), ["crashed", "crashed"]);
}

async function readOfAMissingHome(page) {
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "Desktop", exact: true }).click();
  await page.getByText("You don’t have a home folder").waitFor();
  assert.match((await usher("user", "problems", user)).stdout, /no-home/);

  await onHost("mount -o remount,rw /srv/homes");
  await startAgain(page, "Try again");
}

await withPage({ startEveryEntry, crashAndLogOut, readOfAMissingHome }[story], {
  viewport: { width: 1100, height: 700 }
});
