// Real desktops in a tab: PortalIT.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { withBrowser } from "./browser.mjs";
import { movingAddress } from "./moving-address.mjs";
import { awaitTerminal, desktopSize, run, type } from "./portal-desktop-steps.mjs";
import { picture, signIn, site, step, until, usher, visit } from "./portal-steps.mjs";

const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };
const sessionsOf = (user) => usher("session", "list", `--user=${user}`).sessions;
const address = await movingAddress(site.gateways.map(({ port }) => port));
const portal = `https://127.0.0.1:${address.port}/`;

async function open(page, tile = "Office desktop") {
  await page.getByRole("link", { name: tile }).click();
  await awaitTerminal(page);
}

// The shell of the terminal is the same process on the same host.
async function assertSameDesktop(page, shell) {
  await awaitTerminal(page);
  assert.equal(await run(page, "alice", "echo $(hostname) $$"), shell);
}

async function work(page) {
  let shell;
  await step("alice signs in with her account on the hosts, clicks, and types without a second logon", async () => {
    await signIn(page, "alice", site.passwords.alice);
    await open(page);
    assert.equal(await run(page, "alice", "id -un"), "alice");
    shell = await run(page, "alice", "echo $(hostname) $$");
  });
  await step("the clipboard goes both ways", async () => {
    await page.evaluate(() => navigator.clipboard.writeText("Grüße aus dem Browser"));
    await until("the desktop has the text", async () =>
      await run(page, "alice", "echo $(xclip -o -sel c)") === "Grüße aus dem Browser");
    await type(page, "printf desktop | xclip -sel c\n");
    await until("the browser has the text", async () =>
      await page.evaluate(() => navigator.clipboard.readText()) === "desktop");
  });
  await step("the desktop takes the size of the window", async () => {
    assert.equal(await desktopSize(page), "1280x760");
    await picture(page, "portal-desktop-1280");
    // The smallest window gets a larger desktop, scaled down.
    for (const [width, height, size] of [[360, 760, "640x1280"], [768, 720, "768x680"], [1000, 700, "1000x660"]]) {
      await page.setViewportSize({ width, height });
      await until(`it has the size ${size}`, async () => await desktopSize(page) === size);
      await awaitTerminal(page);
      await picture(page, `portal-desktop-${width}`);
    }
    await assertSameDesktop(page, shell);
  });
  await step("full screen, and the way back to the bar by keyboard", async () => {
    await page.getByRole("button", { name: "Full screen" }).click();
    await until("the bar's room is the desktop's", async () => await desktopSize(page) !== "1000x660");
    await awaitTerminal(page);
    await page.keyboard.press("Control+Alt+Home");
    await page.locator("#back:focus").waitFor();
    await until("it has its size again", async () => await desktopSize(page) === "1000x660");
    await assertSameDesktop(page, shell);
  });
  return shell;
}

async function comeBack(page, shell) {
  await step("the network fails without a word; the page says so, and comes back", async () => {
    address.cut();
    await page.getByText("The connection is interrupted").waitFor();
    await picture(page, "portal-interrupted");
    address.mend();
    await assertSameDesktop(page, shell);
  });
  await step("gateway and primary are killed; the other gateway has her sign-in and her desktop", async () => {
    const { primary } = usher("cluster", "status").brokers[0];
    [site.gateways[0].pid, site.brokerPids[primary.replace("brokers/", "")]].forEach((pid) => process.kill(pid, "SIGKILL"));
    await page.getByText("The connection is interrupted").waitFor();
    await assertSameDesktop(page, shell);
    assert.equal(sessionsOf("alice").length, 1);
  });
}

async function end(first, shell) {
  const page = await first.context().newPage();
  page.setDefaultTimeout(90_000);
  await step("another tab continues, and the first one says so", async () => {
    await page.goto(portal);
    await page.getByRole("heading", { name: "Continue" }).waitFor();
    await open(page);
    await assertSameDesktop(page, shell);
    await first.getByText("in another tab or on another device").waitFor();
    await first.close();
  });
  await step("an administrator disconnects her; the page waits for her word", async () => {
    usher("session", "disconnect", sessionsOf("alice")[0].name.replace("sessions/", ""));
    await page.getByText("You were disconnected").waitFor();
    await page.getByRole("button", { name: "Open here again" }).click();
    await assertSameDesktop(page, shell);
  });
  await step("she logs off, and gets no new desktop", async () => {
    await type(page, "openbox --exit\n");
    await page.getByText("You are logged off from the desktop.").waitFor();
    assert.deepEqual(sessionsOf("alice"), []);
  });
}

async function otherWays(browser) {
  await step("bob signs in at the provider, is logged on with a one-time password, and has German keys", async () => {
    const page = await visit(browser, portal);
    await page.evaluate(() => localStorage.setItem("keyboard", "de"));
    await page.getByRole("link", { name: "Sign in with your organisation" }).click();
    await page.locator("#username").fill("bob");
    await page.locator("#password").fill(site.providerPassword);
    await page.locator("#sign-in").click();
    await open(page);
    await page.mouse.click(300, 260);
    await type(page, "touch yes\n");
    await until("the key of y has written a z", () => existsSync(join(site.homes[0], "bob", "zes")));
    const tiles = await page.context().newPage();
    await tiles.goto(portal);
    await tiles.getByRole("button", { name: "Sign out" }).click();
    await page.getByText("You are signed out.").waitFor();
  });
  await step("carol signs in with the directory, and opens an application of her nested group", async () => {
    // This host has no session helper, so the application is the alternate shell of a session of its own.
    usher("host", "drain", "h1");
    usher("host", "enable", "h2");
    usher("pool", "update", "desktops", "--one-session-per-user=false");
    usher("resource", "create", "shell", "--kind=application", "--pool=desktops", "--display-name=Terminal",
      "--command-line=/bin/sh /etc/xrdp/card.sh", "--rule=staff: allow; group=staff", "--default-rule=deny");
    const page = await visit(browser, portal);
    await signIn(page, "carol", site.passwords.carol);
    await open(page, "Terminal");
    assert.equal(await run(page, "carol", "echo $(id -un) $(hostname) $(pgrep -cu carol openbox)"), "carol h2 0");
  });
}

try {
  await withBrowser(async (browser) => {
    const page = await visit(browser, portal, CLIPBOARD);
    try {
      const shell = await work(page);
      await comeBack(page, shell);
      await end(page, shell);
      await otherWays(browser);
      assert.deepEqual(page.faults, []);
    } catch (error) {
      console.log(page.faults);
      const pages = browser.contexts().flatMap((context) => context.pages());
      await Promise.all(pages.map((each, number) => picture(each, `failure-${number}`)));
      throw error;
    }
  });
} finally {
  address.close();
}
