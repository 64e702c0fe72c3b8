// Published applications on real hosts: ApplicationsIT. alice works in a tab, and bob at the same time in xfreerdp.
import assert from "node:assert/strict";
import { call, helpDesk } from "./application-checks.mjs";
import { StockClient, Tab, signedIn } from "./application-clients.mjs";
import * as settings from "./application-site.mjs";
import * as inTab from "./application-tab.mjs";
import * as tiles from "./application-tiles.mjs";
import { withBrowser } from "./browser.mjs";
import { restartAgent } from "./lab-hosts.mjs";
import { site, step, until, usher } from "./portal-steps.mjs";

function killPrimary() {
  const { primary } = usher("cluster", "status").brokers[0];
  process.kill(site.brokerPids[primary.replace("brokers/", "")], "SIGKILL");
}

async function restartAgents() {
  const hosts = async () => (await call("HostService/ListHosts")).hosts;
  const before = await hosts();
  await Promise.all(site.hosts.map(restartAgent));
  await until("the new agents have registered", async () => (await hosts()).every((host, index) =>
    host.state === "STATE_UP" && host.sessionHelper && host.incarnation !== before[index].incarnation));
}

async function everyTile(tab, stock) {
  const both = (name, action) => step(name, () => Promise.all([tab, stock].map(action)));
  await both("an application opens maximized, and its tile says Running", tiles.openFirstApplication);
  assert.notEqual(tab.screen.host.name, stock.screen.host.name);
  await both("it follows the size of the window", tiles.followResize);
  await both("its dialog is not maximized", tiles.showDialog);
  await step("the primary is killed", killPrimary);
  await both("a second application opens in the same X server", tiles.openSecondApplication);
  await step("the help desk sees what runs, and that the host has the helper", () => tiles.showToHelpDesk(stock));
  await both("the task bar switches, and a running tile raises its window", tiles.switchAndRaise);
  await both("a long message in three scripts is complete", (client) => tiles.showMessage(client, "4-message"));
  await step("tab: a launch fails beside other applications", () => inTab.failBesideOthers(tab));
  await step("tab: reload, resize, keyboard and back button start nothing", () => inTab.reconnectWithoutStarting(tab));
  await step("tab: a second tab takes over, and the first one says so", () => inTab.giveWayToSecondTab(tab));
  await step("tab: time from click to window", () => inTab.measureSecondApplication(tab));
  await step("the agents restart", restartAgents);
  await both("the applications still run, and another one opens", tiles.launchAfterAgentRestart);
  await both("the desktop opens, and the editor keeps its unsaved text", tiles.openDesktopOverApplications);
  await both("Continue on an application that was closed starts nothing", tiles.continueClosedApplication);
  await both("an application opens on the running desktop", tiles.openApplicationOnDesktop);
  await both("the message is complete on a desktop, too", (client) => tiles.showMessage(client, "7-desktop-message"));
  await both("logging off from the desktop ends the session", tiles.logOff);
  await both("closing the last application ends the session, and Continue starts none", tiles.closeLastApplication);
  await both("a command that cannot start is reported to the user", tiles.failToStart);
  await tab.picture("8-failed-launch-ended");
  await both("the help desk sees its exit code and error after the session has ended", tiles.explainFailure);
}

async function siteSettings(stock, otherUser) {
  await step("xfreerdp /shell:xterm does not get its command", () => settings.refuseCommandOfClient(stock));
  await step("an application opens through its gateway port, and frees its licence when it closes",
    () => settings.freeLicence(stock, otherUser));
  await step("several sessions of a user never share an X server", () => settings.keepOneSessionPerScreen(stock));
  await step("session sharing opens a second application beside the first", () => settings.shareSession(stock));
  await step("a prelaunched application is the one that the user gets", () => settings.prelaunch(stock));
}

usher("resource", "create", "ledger", "--pool=desktops", "--display-name=Ledger", "--command-line=ledgr");
await withBrowser(async (browser) => {
  helpDesk.page = (await signedIn(browser, "helpdesk")).page;
  const tab = new Tab(await signedIn(browser, "alice"));
  const stock = new StockClient(await signedIn(browser, "bob"));
  try {
    await everyTile(tab, stock);
    await siteSettings(stock, tab.user);
    assert.deepEqual([...tab.page.faults, ...stock.page.faults], []);
  } catch (error) {
    console.log(tab.page.faults, stock.page.faults);
    await Promise.all([tab.picture("failure"), stock.picture("failure")]);
    throw error;
  }
});
