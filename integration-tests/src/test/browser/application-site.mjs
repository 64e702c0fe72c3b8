// Settings of the site on real hosts, with a stock client. Each function is a story.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import {
  CALCULATOR, TERMINAL, assertSameScreen, awaitInput, awaitNoSession, awaitRunning, awaitScreen, call, closeWindow,
  sessionsOf
} from "./application-checks.mjs";
import { usher } from "./commands.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { change } from "./portal-lab.mjs";
import { site, until } from "./portal-steps.mjs";

async function assignAndConnect(client, resource, ...options) {
  await usher("assign", `--user=${client.user.name}`, resource, `--rdp=${client.file}`, ...options);
  assert.doesNotMatch(readFileSync(client.file, "utf8"), /alternate shell/);
  await client.connect(client.file);
}

function allowSeveralSessions({ sharing }) {
  return change(`pool update desktops --one-session-per-user=false --session-sharing=${sharing}`,
    "pool update desktops --one-session-per-user=true --session-sharing=false");
}

async function endSessions(client) {
  await usher("session", "log-off", `--user=${client.user.name}`, "--yes");
  await client.awaitEnd();
  await awaitNoSession(client);
}

async function expectShellIgnored(client) {
  const screen = await awaitScreen(client);
  await awaitRunning(client, "calc");
  assert.deepEqual(await screen.matching(TERMINAL), []);
  await endSessions(client);
}

async function expectSessionEnded(client) {
  const [{ name }] = await sessionsOf(client);
  await client.awaitEnd();
  await awaitNoSession(client);
  const { session } = await call("SessionService/GetSession", { name });
  assert.equal(session.launchFailure.resource, "resources/calc");
}

// xrdp 0.9.21 cannot refuse an alternate shell, so the agent ends the session that it has started.
export async function refuseCommandOfClient(client) {
  const xrdpRefuses = readFileSync("/etc/xrdp/sesman.ini", "utf8").includes("AllowAlternateShell");
  await client.open("Calculator", "/shell:xterm");
  await (xrdpRefuses ? expectShellIgnored(client) : expectSessionEnded(client));

  await client.open("Text editor");
  const screen = await awaitScreen(client);
  await awaitRunning(client, "editor");
  await client.open("Calculator", "/shell:xterm");
  await awaitRunning(client, "editor", "calc");
  assert.deepEqual(await screen.matching(TERMINAL), []);
  await endSessions(client);
}

export async function freeLicence(client, otherUser) {
  const forecast = async () => (await call("WhatIfService/Forecast",
    { logon: { user: otherUser.name, resource: "resources/calc" } })).decision;
  await change("resource update calc --concurrent-user-limit=1", "resource update calc --concurrent-user-limit=0");
  await client.open("Text editor");
  await awaitScreen(client);
  const { name } = await awaitRunning(client, "editor");
  await client.connect(`/v:${site.calculatorAddress}`, `/u:${client.user.name}`);
  await client.screen.awaitWindow(CALCULATOR);
  await awaitRunning(client, "editor", "calc");
  await assertSameScreen(client);
  assert.match((await forecast()).refusalReason, /RESOURCE_LIMIT_REACHED/);

  await closeWindow(client, CALCULATOR);
  assert.equal((await awaitRunning(client, "editor")).name, name);
  assert.ok((await forecast()).chosenHost);
}

export async function keepOneSessionPerScreen(client) {
  await assignAndConnect(client, "editor");
  await awaitRunning(client, "editor");
  await awaitScreen(client);
  await awaitInput(client);
  await allowSeveralSessions({ sharing: false });
  await usher("assign", `--user=${client.user.name}`, "calc", `--rdp=${client.file}`);
  await client.disconnect();
  await client.connect(client.file);
  await until("the calculator has a session of its own", async () =>
    (await sessionsOf(client)).some(({ runningResources }) => `${runningResources}` === "resources/calc"));
  // Both hosts now have a session of the user, so the third application has to share one.
  await client.disconnect();
  await assignAndConnect(client, "term");
  const sessions = await until("the terminal runs", async () => {
    const found = await sessionsOf(client);
    return found.some(({ runningResources }) => runningResources?.includes("resources/term")) && found;
  });
  const screens = await screensOf(client.user);
  assert.deepEqual(sessions.map(({ host }) => host).sort(), ["hosts/h1", "hosts/h2"]);
  assert.deepEqual(screens.map(({ host }) => host.name), ["h1", "h2"]);
  await endSessions(client);
}

export async function shareSession(client) {
  await allowSeveralSessions({ sharing: true });
  await assignAndConnect(client, "editor");
  await awaitScreen(client);
  await awaitRunning(client, "editor");
  await assignAndConnect(client, "calc");
  await awaitRunning(client, "editor", "calc");
  await client.screen.awaitWindow(CALCULATOR);
  await assertSameScreen(client);
  await endSessions(client);
}

export async function prelaunch(client) {
  await allowSeveralSessions({ sharing: true });
  await assignAndConnect(client, "calc", "--prelaunch");
  const screen = await awaitScreen(client);
  const early = await screen.awaitWindow(CALCULATOR);
  assert.ok((await awaitRunning(client, "calc")).prelaunched);
  await client.disconnect();
  await assignAndConnect(client, "calc");
  await until("the user has the session", async () => {
    const [session] = await sessionsOf(client);
    return session.state === "STATE_ACTIVE" && session.ticketRedeemed && !session.prelaunched;
  });
  await assertSameScreen(client);
  assert.deepEqual((await screen.matching(CALCULATOR)).map(({ id }) => id), [early.id]);
  await endSessions(client);
}
