// What every tile has to do, for either kind of client. The steps keep its windows and session in the client.
import assert from "node:assert/strict";
import {
  CALCULATOR, EDITOR, MESSAGE, TERMINAL, assertRunningTiles, assertSameScreen, awaitInput, awaitNoSession, awaitRunning,
  awaitScreen, closeWindow, findInConsole, sessionsOf
} from "./application-checks.mjs";
import { usher } from "./commands.mjs";
import { picture, until } from "./portal-steps.mjs";

const UNSAVED = "unsaved work";
const MESSAGE_TITLE = "Grüße vom Helpdesk";
const MESSAGE_TEXT = "Grüße! Добрый день. Καλημέρα. "
  + "The accounting system is being updated tonight, so please save your work before you leave. ".repeat(7) + "Tschüß";

// The task bar and a title bar take the rest of the height.
async function awaitMaximized({ screen }, pattern) {
  const window = await until(`${pattern} fills the screen`, async () => {
    const [size, [found]] = [await screen.size(), await screen.matching(pattern)];
    return found?.width === size.width && found.height > size.height - 80 && found.height < size.height && found;
  });
  assert.ok(await screen.isMaximized(window));
  return window;
}

async function assertSelectAllGives(client, text) {
  await client.pressControl("a");
  await until(`"${text}" is selected`, async () => await client.screen.selectedText() === text)
    .catch(async () => assert.fail(`${client.kind} selected "${await client.screen.selectedText()}", not "${text}"`));
}

// A message takes no keys, so its text is selected by dragging over it. That also proves that all of it is in view.
async function messageText(screen, { id, width, height }) {
  const before = await screen.selectedText();
  const moveTo = (x, y) => ["mousemove", "--window", `${id}`, `${x}`, `${y}`];
  await screen.run("xdotool", ...moveTo(15, 20), "mousedown", "1", ...moveTo(width - 40, height - 65), "mouseup", "1");
  return until("the message is selected", async () => {
    const text = await screen.selectedText();
    return text !== before && text;
  });
}

export async function openEditor(client) {
  await client.open("Text editor");
  const screen = await awaitScreen(client);
  client.editor = await awaitMaximized(client, EDITOR);
  await screen.awaitInFront(client.editor);
  await awaitInput(client);
  await client.click(300, 300);
  await client.type(UNSAVED);
  await assertSelectAllGives(client, UNSAVED);
  client.session = (await awaitRunning(client, "editor")).name;
}

export async function openFirstApplication(client) {
  await assertRunningTiles(client);
  await openEditor(client);
  await assertRunningTiles(client, "editor");
}

export async function followResize(client) {
  await client.resize(1000, 640);
  await until("the screen has the new size", async () => {
    const { width, height } = await client.screen.size();
    return width === 1000 && height === 640;
  });
  assert.equal((await awaitMaximized(client, EDITOR)).id, client.editor.id);
  assert.equal((await client.screen.matching(EDITOR)).length, 1);
  await awaitInput(client);
}

export async function showDialog(client) {
  await client.click(300, 300);
  await client.pressControl("q");
  const dialog = await client.screen.awaitWindow(/Save Changes/);
  await client.screen.awaitInFront(dialog);
  assert.ok(!await client.screen.isMaximized(dialog));
  assert.ok(dialog.width < 800 && dialog.height < 320, JSON.stringify(dialog));
  await client.screen.close(dialog);
  await client.screen.awaitNoWindow(/Save Changes/);
}

export async function openSecondApplication(client) {
  await client.open("Calculator");
  client.calculator = await awaitMaximized(client, CALCULATOR);
  await client.screen.awaitInFront(client.calculator);
  await assertSameScreen(client);
  assert.equal((await awaitRunning(client, "editor", "calc")).name, client.session);
  await assertRunningTiles(client, "editor", "calc");
  await awaitInput(client);
}

export async function switchAndRaise(client) {
  const { screen } = client;
  await client.click(100, (await screen.size()).height - 18);
  await screen.awaitInFront(client.editor);
  await client.open("Calculator");
  await screen.awaitInFront(client.calculator);
  await client.open("Text editor");
  await screen.awaitInFront(client.editor);
  assert.deepEqual(await screen.pids("galculator"), [client.calculator.pid]);
  assert.deepEqual((await screen.matching(EDITOR)).map(({ id }) => id), [client.editor.id]);
  await assertSameScreen(client);
  await awaitInput(client);
}

export async function showMessage(client, name) {
  const { screen } = client;
  await usher("session", "message", `--user=${client.user.name}`,
    `--title=${MESSAGE_TITLE}`, `--text=${MESSAGE_TEXT}`);
  const [window, size] = [await screen.awaitWindow(MESSAGE), await screen.size()];
  assert.equal(window.title, MESSAGE_TITLE);
  assert.ok(window.width < size.width && window.height < size.height, JSON.stringify(window));
  await awaitInput(client);
  await client.picture(name);
  assert.equal(await messageText(screen, window), MESSAGE_TEXT);
  await screen.close(window);
  await screen.awaitNoWindow(MESSAGE);
}

export async function launchAfterAgentRestart(client) {
  await client.open("Terminal");
  await awaitMaximized(client, TERMINAL);
  assert.equal((await awaitRunning(client, "editor", "calc", "term")).name, client.session);
  assert.deepEqual(await client.screen.pids("galculator"), [client.calculator.pid]);
  await closeWindow(client, TERMINAL);
  await client.screen.awaitNoWindow(TERMINAL);
}

// The lab's desktop begins with a terminal, and has no task bar.
export async function openDesktopOverApplications(client) {
  const { screen } = client;
  await client.open("Office desktop");
  assert.ok(!await screen.isMaximized(await screen.awaitWindow(TERMINAL)));
  assert.deepEqual(await screen.pids("tint2"), []);
  await assertSameScreen(client);
  assert.equal((await awaitRunning(client, "editor", "calc", "desktop")).name, client.session);
  await awaitInput(client);
  await client.open("Text editor");
  await screen.awaitInFront(client.editor);
  await awaitInput(client);
  await assertSelectAllGives(client, UNSAVED);
}

export async function continueClosedApplication(client) {
  await client.holdTiles();
  await client.screen.close(client.calculator);
  const { fence } = await awaitRunning(client, "editor", "desktop");
  await client.chooseStale("Calculator");
  assert.deepEqual((await sessionsOf(client)).map((session) => session.fence), [fence]);
  assert.deepEqual(await client.screen.pids("galculator"), []);
}

export async function openApplicationOnDesktop(client) {
  const { screen } = client;
  const windowManager = await screen.pids("openbox");
  await client.startAgain("Calculator");
  const calculator = await screen.awaitWindow(CALCULATOR);
  await screen.awaitInFront(calculator);
  assert.ok(!await screen.isMaximized(calculator));
  assert.deepEqual(await screen.pids("openbox"), windowManager);
  await assertSameScreen(client);
  await awaitRunning(client, "editor", "calc", "desktop");
  await assertRunningTiles(client, "editor", "calc", "desktop");
  await awaitInput(client);
}

export async function logOff(client) {
  await client.screen.run("openbox", "--exit");
  await client.awaitEnd("You have been logged off from the desktop.");
  await awaitNoSession(client);
  await assertRunningTiles(client);
}

export async function closeLastApplication(client) {
  await client.open("Calculator");
  await awaitScreen(client);
  await awaitRunning(client, "calc");
  await client.holdTiles();
  await closeWindow(client, CALCULATOR);
  await client.awaitEnd("Your session has ended, and its applications are closed.");
  await awaitNoSession(client);
  await client.chooseStale("Calculator");
  assert.deepEqual(await sessionsOf(client), []);
}

export async function failToStart(client) {
  if (client.kind === "tab") {
    // A message on the host would keep the session open.
    await client.showTiles();
    await client.choose("Ledger");
  } else {
    await closeFailureMessage(client);
  }
  await client.awaitEnd(/Ledger. could not be started/);
  await awaitNoSession(client);
}

async function closeFailureMessage(client) {
  await client.open("Ledger");
  const screen = await awaitScreen(client);
  const window = await screen.awaitWindow(MESSAGE);
  await awaitInput(client);
  await client.picture("failed-launch");
  assert.match(await messageText(screen, window), /^Ledger could not be started\./);
  await screen.close(window);
}

export async function showToHelpDesk(browser, { user, screen }) {
  const page = await findInConsole(browser, `hosts/${screen.host.name}`);
  await page.getByText("The session helper is set up.").waitFor();
  await page.getByRole("link", { name: user.name, exact: true }).click();
  await page.getByRole("heading", { name: user.name, level: 1 }).waitFor();
  await page.getByRole("table", { name: "Sessions" }).getByText(/editor, calc|calc, editor/).waitFor();
  await page.close();
}

export async function explainFailure(browser, { user, kind }) {
  const page = await findInConsole(browser, user.name);
  const row = page.getByRole("table", { name: "Failed launches" }).getByRole("row").nth(1);
  assert.match(await row.innerText(), /ledger.*127.*ledgr: not found/s);
  await picture(page, `applications-${kind}-help-desk`);
  await page.close();
}
