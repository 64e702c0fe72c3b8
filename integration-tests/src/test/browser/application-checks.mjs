// What the stories of applications share: the help desk's view of the site, and checks on a user's session.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { request } from "playwright-core";
import { PORTAL } from "./application-clients.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { site, until, visit } from "./portal-steps.mjs";

export const EDITOR = /^\S*mousepad.* - Mousepad$/i;
export const CALCULATOR = /galculator/;
export const TERMINAL = /^xterm/;
export const MESSAGE = /^usher-message/;

const TILES = { calc: "Calculator", desktop: "Office desktop", editor: "Text editor", term: "Terminal" };

const helpDesk = await request.newContext({ extraHTTPHeaders: { origin: PORTAL.slice(0, -1) }, timeout: 90_000 });
await post("api/sign-in", { user: "helpdesk", password: site.passwords.helpdesk });

async function post(path, data) {
  const response = await helpDesk.post(PORTAL + path, { data });
  assert.ok(response.ok(), `${path}: ${await response.text()}`);
  return response;
}

// Calls the API as the console does, which is cheap enough for polling.
export async function call(method, data = {}) {
  return (await post(`console/usher.v1.${method}`, data)).json();
}

// Returns the page of the help desk, which has searched the console.
export async function findInConsole(browser, text) {
  return visit(browser, `${PORTAL}console/#find=${text}`, { storageState: await helpDesk.storageState() });
}

export async function sessionsOf({ user }) {
  return (await call("SessionService/ListSessions", { user: user.name })).sessions ?? [];
}

// Waits until the user has one active session, in which exactly these resources run, and returns it.
export async function awaitRunning(client, ...ids) {
  const names = ids.map((id) => `resources/${id}`).sort();
  let sessions;
  const holds = async () => {
    sessions = await sessionsOf(client);
    return sessions.length === 1 && isDeepStrictEqual([...sessions[0].runningResources ?? []].sort(), names);
  };
  await until(`${client.user.name} has one session with ${ids}`, holds)
    .catch((error) => assert.fail(`${error.message}: ${JSON.stringify(sessions)}`));
  return sessions[0];
}

// The tiles under "Continue" are these, and they say "Running".
export async function assertRunningTiles(client, ...ids) {
  await client.showTiles();
  const names = ids.map((id) => TILES[id]).sort();
  const tiles = client.page.locator(".tile", { has: client.page.getByText("Running", { exact: true }) });
  const first = client.page.locator("#tiles section", { has: client.page.getByRole("heading", { name: "Continue" }) });
  assert.deepEqual(await tiles.locator(".name").allTextContents(), names);
  assert.deepEqual(await first.locator(".name").allTextContents(), names);
  await client.hideTiles();
}

// Waits for the user's X server, and remembers it as client.screen.
export async function awaitScreen(client) {
  client.screen = await until(`${client.user.name} has an X server`, async () => (await screensOf(client.user))[0]);
  return client.screen;
}

export async function assertSameScreen(client) {
  assert.deepEqual((await screensOf(client.user)).map(({ id }) => id), [client.screen.id]);
}

export async function awaitNoSession(client) {
  await until(`${client.user.name} has no session`, async () => (await sessionsOf(client)).length === 0);
  await until(`${client.user.name} has no X server`, async () => (await screensOf(client.user)).length === 0);
}

// Input is lost until xrdp has attached the client to the X server, so this moves the pointer until the host sees it.
export async function awaitInput(client) {
  const { screen } = client;
  await screen.run("xdotool", "mousemove", "1", "1");
  await until(`the input of ${client.user.name} arrives`, async () => {
    await client.wiggle();
    return !(await screen.run("xdotool", "getmouselocation")).startsWith("x:1 y:1 ");
  });
}

export async function closeWindow({ screen }, pattern) {
  await screen.close(await screen.awaitWindow(pattern));
}
