// h1 breaks in several ways, and is repaired: BrokenHostStories.
import assert from "node:assert/strict";
import { join } from "node:path";
import { usher, usherText } from "./commands.mjs";
import { output, processes, restartAgent, start } from "./lab-hosts.mjs";
import { awaitTerminal, run } from "./portal-desktop-steps.mjs";
import { inChromium, play } from "./portal-lab.mjs";
import { inThreeWidths, picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

const [h1] = site.hosts;
const onH1 = (script) => output([...h1.enter, "sh", "-ec", script]);
const listedH1 = async () => (await usher("host", "list")).hosts.find(({ name }) => name === "hosts/h1");
const sessionsOf = async (user) => (await usher("session", "list", `--user=${user}`)).sessions;

// A host has no health while its agent is not connected.
const awaitHealth = (what, condition) => until(what, async () => {
  const { health } = await listedH1();
  return health && condition(health);
});
const awaitRepair = () => awaitHealth("h1 is back", ({ state }) => state !== "STATE_UNHEALTHY");

// The daemon is older than its children of the same name.
async function kill(program) {
  await onH1(`kill -KILL ${(await processes(h1, "root", program))[0].pid}`);
}

async function restart(program) {
  await onH1(`rm -f /run/xrdp/${program}.pid`);
  start([...h1.enter, program, "--nodaemon"], join(h1.logs, `${program}.out`));
}

// Runs in the page. The list gets each headline of the curtain, and "" when it is lifted.
function recordCurtain() {
  const seen = [];
  new MutationObserver(() => {
    const headline = document.querySelector("#headline")?.textContent || null;
    const now = document.querySelector("#curtain")?.hidden ? "" : headline;
    if (now !== null && now !== seen.at(-1)) {
      seen.push(now);
      sessionStorage.setItem("seen", JSON.stringify(seen));
    }
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

const seenOn = (page) => page.evaluate(() => JSON.parse(sessionStorage.getItem("seen")));

async function signedIn(browser, user) {
  const page = await visit(browser, site.portal);
  await page.addInitScript(recordCurtain);
  await signIn(page, user, site.passwords[user]);
  await page.getByRole("link", { name: "Office desktop" }).waitFor();
  return page;
}

async function click(page, name = "Office desktop") {
  await page.goto(site.portal);
  await page.getByRole("link", { name }).click();
}

// The host breaks right after bob's assignment, before any check could have kept him away.
async function landOnH2(page, cause, damage) {
  const held = new Promise((resolve) => page.route("**/api/launch", resolve, { times: 1 }));
  await click(page);
  const route = await held;
  const response = await route.fetch();
  assert.equal((await sessionsOf("bob"))[0].host, "hosts/h1");
  await usher("host", "enable", "h2");
  await damage?.();
  await step(`${cause || "checks pass"}: from the assignment to h1 to the terminal on h2`, async () => {
    await route.fulfill({ response });
    await awaitTerminal(page);
  });
  assert.equal(await run(page, "bob", "hostname"), "h2");
  const seen = await seenOn(page);
  await awaitHealth(`h1 is listed with "${cause}"`, ({ problems }) =>
    `${problems.map((problem) => problem.cause)}` === cause);
  await usher("host", "drain", "h2");
  await endSession(page, "bob");
  return seen;
}

async function endSession(page, user) {
  await page.goto(site.portal);
  await usher("session", "reset", "--yes", `--user=${user}`);
  await until(`${user} has no session`, async () => (await sessionsOf(user)).length === 0);
}

async function openCalculator(alice) {
  await click(alice, "Calculator");
  await until("the calculator runs", async () => (await sessionsOf("alice")).some(({ state, runningResources }) =>
    state === "STATE_ACTIVE" && `${runningResources}` === "resources/calc"));
  await alice.locator("#curtain").waitFor({ state: "hidden" });
}

async function killSessionManager(alice, bob) {
  await openCalculator(alice);
  await alice.goto(site.portal);
  assert.deepEqual(await landOnH2(bob, "CAUSE_SESSION_MANAGER_DOWN", () => kill("xrdp-sesman")), ["Connecting…", ""]);
  await assert.rejects(usher("host", "check", "h1"), /xrdp-sesman/);
  // xrdp keeps trying for some seconds after its client has gone, and would start a desktop for bob.
  await until("xrdp has given up", async () => (await processes(h1, "root", "xrdp")).length === 1);
  await restart("xrdp-sesman");
  await awaitRepair();
  await step("after the restart of sesman her application opens, and no desktop", () => openCalculator(alice));
  assert.deepEqual(await processes(h1, "alice", "xterm"), []);
  await endSession(alice, "alice");
  for (const { pid } of await processes(h1, "alice", "Xorg")) {
    await onH1(`kill ${pid}`);
  }
}

async function breakDesktop(bob) {
  const seen = await landOnH2(bob, "", () => onH1("sed -i '1a exit 1' /etc/xrdp/startwm.sh"));
  assert.deepEqual(new Set(seen), new Set(["Connecting…", ""]));
  await onH1("sed -i 2d /etc/xrdp/startwm.sh");
}

// The lab's homes are elsewhere, and its desktop writes nothing, so it gets a first line that does.
async function fillHome(bob) {
  const seen = await landOnH2(bob, "CAUSE_DISK", () => onH1(`
    mount -t tmpfs -o size=4k tmpfs /home
    fallocate --length 4k /home/full
    sed -i '1a echo started >/home/log || exit 1' /etc/xrdp/startwm.sh`));
  assert.deepEqual(new Set(seen), new Set(["Connecting…", ""]));
  await onH1("sed -i 2d /etc/xrdp/startwm.sh; umount --lazy /home");
  await awaitRepair();
}

async function filterPort(bob) {
  const [{ endpoint }] = (await listedH1()).routes;
  await usher("host", "update", "h1", `--route=direct=127.0.0.1:${site.filteredPort}`);
  assert.deepEqual(await landOnH2(bob, "CAUSE_UNREACHABLE"), ["Connecting…", ""]);
  await usher("host", "update", "h1", `--route=direct=${endpoint}`);
  // Sooner than the end of the ejection.
  await restartAgent(h1);
  await awaitRepair();
}

async function refusePassword(alice) {
  await onH1(`
    cp --archive /etc/shadow /tmp/shadow
    sed -i "s|^alice:[^:]*|alice:$(openssl passwd -6 changed)|" /tmp/shadow
    mount --bind /tmp/shadow /etc/shadow`);
  await step("h1 refuses the password: from the click to the portal's question", async () => {
    await click(alice);
    await alice.getByText("didn’t accept your sign-in").waitFor();
  });
  assert.deepEqual(await seenOn(alice), ["Connecting…"]);
  await inThreeWidths(alice, "host-password");
  await step("no fault: from the new password to the terminal", async () => {
    await alice.getByLabel("Password").fill("changed");
    await alice.keyboard.press("Enter");
    await alice.waitForURL("**/desktop.html?*");
    await awaitTerminal(alice);
  });
  await awaitHealth("h1 has a logon time", ({ logonDuration }) => logonDuration);
  await onH1("umount --lazy /etc/shadow; rm /tmp/shadow");
}

async function stopXrdp(alice, bob) {
  const shell = await run(alice, "alice", "echo $(hostname) $$");
  await alice.goto(site.portal);
  await until("alice has left", async () => (await sessionsOf("alice"))[0].state === "STATE_DISCONNECTED");
  assert.deepEqual(await landOnH2(bob, "CAUSE_RDP_SERVER_DOWN", () => kill("xrdp")), ["Connecting…", ""]);
  await step("alice reads why her session cannot be reached, and bob why he gets none", async () => {
    await click(alice);
    await alice.getByRole("heading", { name: "Your session is still running" }).waitFor();
    await alice.getByText("The remote desktop service on the remote computer isn’t working").waitFor();
    await picture(alice, "host-broken-session");
    await click(bob);
    await bob.getByText("One or more remote computers are out of order").waitFor();
    await picture(bob, "host-broken-queue");
  });
  await restart("xrdp");
  await awaitTerminal(bob);
  await step("after the repair she returns to her session", async () => {
    await alice.getByRole("button", { name: "Try again" }).click();
    await awaitTerminal(alice);
  });
  assert.equal(await run(alice, "alice", "echo $(hostname) $$"), shell);
}

await play({
  brokenHosts: inChromium(async (browser) => {
    const [alice, bob] = [await signedIn(browser, "alice"), await signedIn(browser, "bob")];
    assert.match(await usherText("host", "check", "h1"), /agent version.*xrdp version.*sound.*files.*screen sharing/s);
    await killSessionManager(alice, bob);
    await breakDesktop(bob);
    await fillHome(bob);
    await filterPort(bob);
    await refusePassword(alice);
    await stopXrdp(alice, bob);
  })
});
