// Published applications on real hosts: ApplicationStories. alice works in a tab, and bob in xfreerdp.
import assert from "node:assert/strict";
import { call } from "./application-checks.mjs";
import { StockClient, Tab, signedIn } from "./application-clients.mjs";
import * as settings from "./application-site.mjs";
import * as inTab from "./application-tab.mjs";
import * as tiles from "./application-tiles.mjs";
import { restartAgent } from "./lab-hosts.mjs";
import { change, inChromium, killPrimary, play } from "./portal-lab.mjs";
import { site, step, until } from "./portal-steps.mjs";

async function restartAgents() {
  const hosts = async () =>
    (await call("HostService/ListHosts")).hosts.filter(({ pool }) => pool === "pools/desktops");
  const before = await hosts();
  await Promise.all(site.hosts.map(restartAgent));
  await until("the new agents have registered", async () => (await hosts()).every((host, index) =>
    host.state === "STATE_UP" && host.sessionHelper && host.incarnation !== before[index].incarnation));
}

// The story's "both" runs a step in the two clients at the same time.
function withBothClients(story) {
  return inChromium(async (browser) => {
    const [alice, bob] = await Promise.all(["alice", "bob"].map((name) => signedIn(browser, name)));
    const [tab, stock] = [new Tab(alice), new StockClient(bob)];
    const both = (name, action) => step(name, () => Promise.all([tab, stock].map(action)));
    await story({ both, tab, stock, browser });
  });
}

const withTab = (story) => inChromium(async (browser) => story(new Tab(await signedIn(browser, "alice"))));
const withStockClient = (story) =>
  inChromium(async (browser) => story(new StockClient(await signedIn(browser, "bob"))));
const withoutPortal = (story) => () => story(new StockClient({ user: site.users.bob }));

async function openTwoApplications(client) {
  await tiles.openEditor(client);
  await tiles.openSecondApplication(client);
}

async function firstApplication({ both, tab, stock }) {
  await both("an application opens maximized, and its tile says Running", tiles.openFirstApplication);
  assert.notEqual(tab.screen.host.name, stock.screen.host.name);
  await both("it follows the size of the window", tiles.followResize);
  await both("its dialog is not maximized", tiles.showDialog);
  await both("a long message in three scripts is complete", (client) => tiles.showMessage(client, "message"));
}

async function furtherApplications({ both, stock, browser }) {
  await both("the editor opens", tiles.openEditor);
  await step("the primary is killed", killPrimary);
  await both("a second application opens in the same X server", tiles.openSecondApplication);
  await step("the help desk sees what runs, and the host's helper", () => tiles.showToHelpDesk(browser, stock));
  await both("the task bar switches, and a running tile raises its window", tiles.switchAndRaise);
  await step("the agents restart", restartAgents);
  await both("the applications still run, and another one opens", tiles.launchAfterAgentRestart);
}

async function reconnects(tab) {
  await tab.resize(1000, 640);
  await step("two applications open", () => openTwoApplications(tab));
  await step("a launch fails beside them", () => inTab.failBesideOthers(tab));
  await step("reload, resize, keyboard and back button start nothing", () => inTab.reconnectWithoutStarting(tab));
  await step("a second tab takes over, and the first one says so", () => inTab.giveWayToSecondTab(tab));
}

async function desktop({ both }) {
  await both("two applications open", openTwoApplications);
  await both("the desktop opens, and the editor keeps its unsaved text", tiles.openDesktopOverApplications);
  await both("Continue on an application that was closed starts nothing", tiles.continueClosedApplication);
  await both("an application opens on the running desktop", tiles.openApplicationOnDesktop);
  await both("a long message is complete on a desktop, too", (client) => tiles.showMessage(client, "desktop-message"));
  await both("logging off from the desktop ends the session", tiles.logOff);
}

async function sessionEnd({ both, browser }) {
  await both("closing the last application ends the session, and Continue starts none", tiles.closeLastApplication);
  await both("a command that cannot start is reported to the user", tiles.failToStart);
  await both("the help desk sees its exit code and error", (client) => tiles.explainFailure(browser, client));
}

async function launchTimes(tab) {
  await tab.resize(960, 640);
  await tiles.openEditor(tab);
  await inTab.measureSecondApplication(tab);
}

await change("host enable h2", "host drain h2");
await play({
  firstApplication: withBothClients(firstApplication),
  furtherApplications: withBothClients(furtherApplications),
  reconnects: withTab(reconnects),
  desktop: withBothClients(desktop),
  sessionEnd: withBothClients(sessionEnd),
  commandOfClient: withStockClient(settings.refuseCommandOfClient),
  licence: withStockClient((client) => settings.freeLicence(client, site.users.alice)),
  severalSessions: withoutPortal(settings.keepOneSessionPerScreen),
  sessionSharing: withoutPortal(settings.shareSession),
  prelaunch: withoutPortal(settings.prelaunch),
  launchTimes: withTab(launchTimes)
});
