// The help desk watches and controls a real desktop: part of PortalStories.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { usher } from "./commands.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { awaitTerminal, desktopSize, run, type } from "./portal-desktop-steps.mjs";
import { change } from "./portal-lab.mjs";
import { picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

const QUESTION = /Allow remote help/;
const NOTICE = /Your screen is shared/;
// In the terminal, and beside the question.
const TERMINAL = [150, 150];
// Buttons by their distance from the right edge of their window.
const LAST_BUTTON = 45;
const BUTTON_BEFORE = 135;
const BAR_HEIGHT = 40;

const hasFile = (name) => existsSync(join(site.homes[0], "alice", name));

// Alice clicks in her own tab.
async function click({ page, screen }, title, button) {
  const window = await screen.awaitWindow(title);
  const place = await screen.run("xwininfo", "-id", `${window.id}`);
  const [x, y] = ["X", "Y"].map((axis) => Number(place.match(`Absolute upper-left ${axis}: +(\\d+)`)[1]));
  await picture(page, `help-${title === QUESTION ? "question" : "notice"}`);
  // xrdp drops a move to where her last one went, although the helper may have moved the pointer since.
  await page.mouse.move(x, y + BAR_HEIGHT);
  await page.mouse.click(x + window.width - button, BAR_HEIGHT + y + window.height - 22);
  await screen.awaitNoWindow(title);
}

async function ask(helper, address) {
  await helper.goto(address);
  await helper.getByRole("button", { name: "Ask the user" }).click();
}

async function allow(alice, helper) {
  await click(alice, QUESTION, LAST_BUTTON);
  await alice.screen.awaitWindow(NOTICE);
  await awaitTerminal(helper);
}

// The helper's picture is scaled to the window.
async function typeAsHelper(helper, line) {
  const { x, y, width } = await helper.locator("canvas").boundingBox();
  const scale = width / parseInt(await desktopSize(helper));
  await helper.mouse.click(x + TERMINAL[0] * scale, y + TERMINAL[1] * scale);
  await type(helper, line);
}

function awaitNothingLeft({ screen }) {
  return until("no program of the sharing runs", async () =>
    await screen.ask("pgrep", "-u", "alice", "-f", "gxmessage|freerdp-shadow|usher_session.sharing") === "");
}

// Alice has a desktop in "page", and carol joins the help desk.
export async function getHelp(browser, portal, page) {
  const alice = { page, screen: (await screensOf(site.users.alice))[0] };
  const [session] = (await usher("session", "list", "--user=alice")).sessions;
  const link = (mode) => `${portal}shadow.html?session=${session.name.replace("sessions/", "")}&mode=${mode}`;
  const helper = await visit(browser, portal);
  await step("carol cannot ask to see her screen without a role", async () => {
    await signIn(helper, "carol", site.passwords.carol);
    await helper.getByRole("heading", { name: "Your workspace" }).waitFor();
    await ask(helper, link("view"));
    await helper.getByText("You need the role operator").waitFor();
    await change("role grant operator user:carol", "role revoke operator user:carol --yes");
  });
  await step("as an operator she asks, and alice declines", async () => {
    await helper.getByRole("button", { name: "Ask again" }).click();
    await click(alice, QUESTION, BUTTON_BEFORE);
    await helper.getByText("The user declined").waitFor();
  });
  await step("alice lets her watch; carol's keys do not arrive, and alice works on", async () => {
    await helper.getByRole("button", { name: "Ask again" }).click();
    await allow(alice, helper);
    await typeAsHelper(helper, "touch watched\n");
    assert.equal(await run(page, "alice", "id -un", TERMINAL), "alice");
    await picture(helper, "help-watching");
    await helper.getByRole("button", { name: "Stop" }).click();
    await awaitNothingLeft(alice);
  });
  await step("alice lets her control, resizes her window, and stops the sharing", async () => {
    await ask(helper, link("control"));
    await allow(alice, helper);
    await page.setViewportSize({ width: 900, height: 600 + BAR_HEIGHT });
    await until("carol sees the new size", async () => await desktopSize(helper) === "900x600");
    await Promise.all([page, helper].map(awaitTerminal));
    await typeAsHelper(helper, "touch helped");
    await helper.keyboard.press("ArrowLeft");
    await type(helper, "\n");
    // The shell has no line editing, so the key's escape sequence becomes part of the name.
    await until("carol's command has run", () => hasFile("helped\x1b[D"));
    assert.equal(hasFile("watched"), false);
    await click(alice, NOTICE, LAST_BUTTON);
    await helper.getByText("The sharing has ended").waitFor();
    await awaitNothingLeft(alice);
  });
  assert.deepEqual(helper.faults, []);
  await helper.context().close();
}
