// What a user and an administrator see while parts of a site restart or do not work: DegradedStories.
import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import { awaitScreen, inSession, onHost, open, openConsole, signIn, usher, withPage } from "./installed-site.mjs";

const [story, portal, user, password] = process.argv.slice(2);

const AGENT_DOWNTIME = 30_000;
const HAS_WINDOW_MANAGER = "xprop -root _NET_SUPPORTING_WM_CHECK | grep -q 0x";

const xServers = () => onHost('pgrep -u "$1" -x Xorg', user);

async function workAtTheDesktop(page) {
  await awaitScreen(page);
  await inSession(user, `timeout 60 sh -c 'until ${HAS_WINDOW_MANAGER}; do sleep 0.2; done'`);
}

async function restartXrdpAndStopTheAgent(page) {
  await signIn(page, portal, user, password);
  await open(page, "Desktop");
  await workAtTheDesktop(page);
  // It outlives its X server for a moment, and must not be taken for the panel of the next desktop. Younger
  // processes of that name are its forks.
  const firstPanel = await onHost('pgrep -o -u "$1" -x xfce4-panel', user);

  await onHost("systemctl restart xrdp");
  await page.getByRole("button", { name: "Reconnect" }).waitFor();
  assert.match((await usher("host", "check", "h1")).stdout, /cannot reconnect users to the displays/);
  await page.getByRole("button", { name: "Reconnect" }).click();
  await onHost('timeout 60 tail --pid "$1" -f /dev/null', firstPanel);
  await workAtTheDesktop(page);
  const second = await xServers();

  await onHost("systemctl stop usher-agent");
  await page.locator("#curtain").waitFor();
  await pause(AGENT_DOWNTIME);
  await onHost("systemctl start usher-agent");
  await workAtTheDesktop(page);
  assert.equal(await xServers(), second);
}

async function findTheDirectoryOnOverview(page) {
  await openConsole(page, portal);
  await page.locator(".troubles li").first().getByText(/the directory is unavailable.*since/i).waitFor();
}

async function explainAMissingHomeAndAShutdown(page, browser) {
  await onHost('usermod --lock "$1"', user);
  await signIn(page, portal, user, password);
  await page.getByText("If both are right, contact your help desk.").waitFor();
  // Failed sign-ins are recorded in batches.
  const end = Date.now() + 30_000;
  while (!(await usher("user", "problems", user)).stdout.includes("account-locked")) {
    assert.ok(Date.now() < end, "the locked account is not on record");
    await pause(500);
  }
  await onHost('usermod --unlock "$1"', user);

  await onHost('mv "/home/$1" "/home/$1.away"', user);
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "Desktop", exact: true }).click();
  await page.getByText(/You don’t have a home folder.*Computer: .h1/).waitFor();
  assert.equal((await usher("user", "problems", user)).stdout.match(/no-home/g)?.length, 1);
  const helpDesk = await browser.newPage({ ignoreHTTPSErrors: true });
  await openConsole(helpDesk, portal);
  await helpDesk.getByRole("searchbox", { name: "User, host" }).fill(user);
  await helpDesk.keyboard.press("Enter");
  await helpDesk.getByText(/A logon failed .*: no home folder on h1/).waitFor();

  await onHost('mv "/home/$1.away" "/home/$1"', user);
  await page.getByRole("button", { name: "Try again" }).click();
  await workAtTheDesktop(page);
  // Until then, the brokers take a session that ends for one that never started.
  const sessions = () => usher("session", "list", "--user", user, "--output=json");
  const isReported = async () => (await sessions()).stdout.includes('"xrdp-');
  for (const deadline = Date.now() + 60_000; !await isReported(); await pause(200)) {
    assert.ok(Date.now() < deadline, "the agent reports the desktop");
  }
  // A lab machine cannot boot twice. A shutdown stops these together too.
  await onHost('systemctl stop usher-agent xrdp "user-$(id -u "$1").slice" && systemctl start xrdp usher-agent', user);
  await page.getByText("The remote computer was shut down or restarted").waitFor();
}

await withPage({ restartXrdpAndStopTheAgent, findTheDirectoryOnOverview, explainAMissingHomeAndAShutdown }[story]);
