// What only a tab does with applications. Its user has the editor and the calculator open.
import assert from "node:assert/strict";
import { join } from "node:path";
import {
  CALCULATOR, assertSameScreen, awaitInput, awaitRunning, closeWindow, sessionsOf
} from "./application-checks.mjs";
import { PORTAL, Tab } from "./application-clients.mjs";
import { start } from "./lab-hosts.mjs";
import { until } from "./portal-steps.mjs";

const ROUNDS = 5;

async function awaitTitle(page, ...names) {
  await until(`the title is ${names}`, async () =>
    `${(await page.title()).replace(" · Usher", "").split(", ").sort()}` === `${names.sort()}`);
}

// Runs an action that makes the page connect again, and waits until it has.
async function reconnecting(tab, action) {
  const [before] = await sessionsOf(tab);
  await action();
  await until("the page has asked again", async () => (await sessionsOf(tab))[0].fence !== before.fence);
  await tab.awaitConnected();
  await awaitInput(tab);
}

export async function failBesideOthers(tab) {
  await tab.showTiles();
  await tab.picture("launcher");
  await tab.choose("Ledger");
  await tab.page.getByRole("alert").getByText(/Ledger. could not be started/).waitFor();
  await awaitTitle(tab.page, "Calculator", "Text editor");
  await awaitInput(tab);
  await tab.picture("failed-launch-beside-others");
  assert.deepEqual(await tab.screen.pids("gxmessage"), [], "the host does not repeat the page's message");
}

// The page was opened for the calculator, which is closed meanwhile: nothing here may start it again.
export async function reconnectWithoutStarting(tab) {
  const { page, screen } = tab;
  await tab.open("Calculator");
  await screen.awaitInFront(await screen.awaitWindow(CALCULATOR));
  await closeWindow(tab, CALCULATOR);
  await awaitRunning(tab, "editor");
  await awaitTitle(page, "Text editor");
  await reconnecting(tab, () => page.reload());
  await reconnecting(tab, () => tab.resize(960, 640));
  await page.getByRole("button", { name: "Keys and settings" }).click();
  await reconnecting(tab, () => page.locator("#keyboard").selectOption("en-GB"));
  await page.getByRole("button", { name: "Keys and settings" }).click();
  await page.locator("#back").click();
  await page.locator(".tile.running").waitFor();
  assert.deepEqual(await page.locator(".tile.running .name").allTextContents(), ["Text editor"]);
  await reconnecting(tab, () => page.goBack());
  await awaitTitle(page, "Text editor");
  assert.deepEqual(await screen.pids("galculator"), []);
  await awaitRunning(tab, "editor");
}

export async function giveWayToSecondTab(tab) {
  const second = await tab.page.context().newPage();
  await second.goto(PORTAL);
  await second.getByRole("link", { name: "Text editor" }).click();
  await tab.awaitEnd("Your session was opened in another tab or on another device.");
  await awaitTitle(tab.page, "Disconnected");
  const [{ fence }] = await sessionsOf(tab);
  await awaitTitle(second, "Text editor");
  // The title is set when the session is assigned, before there is a picture.
  await new Tab({ user: tab.user, page: second }).awaitConnected();
  assert.equal((await sessionsOf(tab))[0].fence, fence);
  await second.close();
  await reconnecting(tab, () => tab.page.getByRole("button", { name: "Reconnect" }).click());
  assert.deepEqual(await tab.screen.pids("galculator"), []);
  await assertSameScreen(tab);
}

// Runs in the page. The keys of the calculator are light grey; the editor is white, and xrdp's own screens are darker.
function showsCalculator() {
  const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
  const row = canvas.getContext("2d").getImageData(0, Math.floor(canvas.height * 0.7), canvas.width, 1).data;
  const reds = row.filter((value, index) => index % 4 === 0);
  const grey = reds.filter((red) => red > 225 && red < 250);
  return document.querySelector("#curtain").hidden && grey.length > reds.length / 2;
}

async function closeCalculator(tab) {
  await closeWindow(tab, CALCULATOR);
  await until("the calculator has exited", async () => (await tab.screen.pids("galculator")).length === 0);
  await awaitRunning(tab, "editor");
}

// Prints the time from the click to the window beside the program's own start time. Only the editor is open.
export async function measureSecondApplication(tab) {
  const { page, screen } = tab;
  const environment = (await screen.environmentOf(tab.editor.pid)).filter((line) => !line.startsWith("USHER_"));
  const direct = [...screen.asUser, "env", ...environment, "galculator"];
  const lines = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const own = await screen.timeNextWindow(() => start(direct, join(screen.host.logs, "galculator.out")));
    await closeCalculator(tab);
    await until("the tab shows the editor", async () => !await page.evaluate(showsCalculator));
    await tab.showTiles();
    const box = await page.getByRole("link", { name: "Calculator" }).boundingBox();
    const click = await screen.timeNextWindow(() => page.mouse.click(box.x + 5, box.y + 5));
    await until("the tab shows the calculator", () => page.evaluate(showsCalculator));
    const times = [own.appeared - own.begun, click.appeared - click.begun, performance.now() - click.begun];
    lines.push(`${round}`.padStart(5) + times.map((time) => `${Math.round(time)} ms`.padStart(17)).join(""));
    await awaitRunning(tab, "editor", "calc");
    await closeCalculator(tab);
  }
  console.log(["round   own start time  click to window click to picture", ...lines].join("\n"));
}
