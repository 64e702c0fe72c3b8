// The pages of the portal, without a desktop: PortalPagesIT.
import assert from "node:assert/strict";
import { usher } from "./commands.mjs";
import { branding } from "./portal-branding-steps.mjs";
import { secondFactor } from "./portal-factor-steps.mjs";
import { moveTheAddress } from "./portal-moving-steps.mjs";
import { realServers } from "./portal-server-steps.mjs";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { withHeadlessShell } from "./headless-shell.mjs";
import { inThreeWidths, signIn, site, step, until, visit } from "./portal-steps.mjs";

const portal = `http://127.0.0.1:${site.port}/`;
const HOSTILE = "<img src=x onerror=alert(1)>";

const SETTINGS = `
pools: {desks: {}, empty: {}}
folders:
  office: {display-name: Büro}
  finance: {display-name: Finance, parent: office, rules: ['staff: allow; group=staff'], default-rule: deny}
resources:
  desktop: {display-name: Office desktop, pools: [desks]}
  lab: {display-name: Laboratory, pools: [empty]}
  shell: {display-name: Terminal, pools: [desks], command-line: xterm, icon: terminal}
  writer: {display-name: Writer, pools: [desks], command-line: lowriter, icon: document, folder: office}
  slides: {display-name: Slides, pools: [desks], command-line: loimpress, icon: presentation, folder: office}
  mail: {display-name: Mail, pools: [desks], command-line: thunderbird, icon: mail, folder: office}
  ledger: {display-name: Ledger, pools: [desks], command-line: ledger, icon: spreadsheet, folder: finance}
  payroll: {display-name: Payroll, pools: [desks], command-line: payroll, icon: database, folder: finance,
    state: maintenance, maintenance-message: Back on Monday}
  secret: {display-name: Secret, pools: [desks], default-rule: deny}
  vault: {display-name: Vault, pools: [desks], rules: ['outside: deny; group=contractors']}
  intranet: {display-name: Intranet, pools: [desks], rules: ['inside: allow; client-address=127.0.0.2'],
    default-rule: deny}
roles: {operator: ['group:helpdesk']}
`;

async function publish() {
  const file = `${process.argv[2]}.yaml`;
  writeFileSync(file, SETTINGS);
  await usher("apply", "-f", file);
}

const waiting = async () => (await usher("queue", "list")).queueEntries;
const tileNames = (page) => page.locator(".tile .name").allTextContents();

async function tiles(page) {
  await step("a wrong password is told, and the right one shows what her groups may use", async () => {
    await signIn(page, "carol", "wrong");
    await page.getByRole("alert").getByText("Incorrect user name or password.").waitFor();
    await inThreeWidths(page, "portal-sign-in");
    await signIn(page, "CORP\\carol", site.password);
    await page.getByRole("link", { name: "Ledger" }).waitFor();
    assert.deepEqual(await page.getByRole("heading", { level: 2 }).allTextContents(),
      ["Desktops and applications", "Büro", "Büro › Finance"]);
    assert.ok(!(await tileNames(page)).includes("Secret"));
    await page.getByText("Back on Monday").waitFor();
    assert.equal(await page.getByRole("link", { name: "Payroll" }).count(), 0);
    await inThreeWidths(page, "portal-tiles");
  });
  await step("names are text, and the search minds neither case nor accents", async () => {
    await usher("resource", "update", "mail", `--display-name=${HOSTILE}`);
    await page.reload();
    await page.getByRole("link", { name: HOSTILE }).waitFor();
    await page.getByRole("searchbox").fill("BURO led");
    assert.deepEqual(await tileNames(page), ["Ledger"]);
    await page.getByRole("searchbox").fill("");
  });
  await step("a picture is an icon, and a refresh without news takes under 2 KB", async () => {
    const png = await page.screenshot({ clip: { x: 0, y: 0, width: 48, height: 48 } });
    await usher("resource", "update", "mail", `--icon=data:image/png;base64,${png.toString("base64")}`);
    await page.reload();
    await page.waitForFunction(() => document.querySelector(".tile img")?.naturalWidth === 48);
    const refreshed = page.waitForResponse("**/api/tiles");
    await page.evaluate(() => dispatchEvent(new Event("focus")));
    const response = await refreshed;
    assert.deepEqual(Object.keys(await response.json()), ["version"]);
    const sizes = Object.values(await response.request().sizes());
    assert.ok(sizes.reduce((sum, size) => sum + size) < 2_000, String(sizes));
  });
  await step("a site's first desktop has a name, and shows it once", async () => {
    await usher("resource", "update", "desktop", "--display-name=");
    await page.reload();
    assert.equal(await page.locator(".words:has([href$='=desktop'])").textContent(), "Desktop");
    await usher("resource", "update", "desktop", "--display-name=Office desktop");
    await page.reload();
  });
}

async function seats(page) {
  await step("the file for a Remote Desktop program has a ticket", async () => {
    await until("the host is up",
      async () => (await usher("host", "list")).hosts.some(({ state }) => state === "STATE_UP"));
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: /Download an .rdp file for .Office desktop/ }).click();
    assert.match(readFileSync(await (await download).path(), "utf8"), /username:s:carol\r\nloadbalanceinfo:s:\S{40}/);
  });
  await step("she sees her place in the queue, and keeps it over a reload and a look at her workspace", async () => {
    spawn(site.usher, ["assign", "--user=dave", "--wait=3m", "lab", `--server=${site.brokers}`], { stdio: "ignore" });
    await until("dave waits", async () => (await waiting()).length === 1);
    await page.getByRole("link", { name: "Laboratory" }).click();
    await page.getByText(/You are number .2. in the queue/).waitFor();
    await inThreeWidths(page, "portal-queue");
    const entries = (await waiting()).map(({ name }) => name);
    await page.reload();
    await page.getByText(/You are number .2. in the queue/).waitFor();
    await page.locator("#curtain").getByRole("link", { name: "Back to your workspace" }).click();
    await page.getByText("You are in the queue").waitFor();
    assert.deepEqual((await waiting()).map(({ name }) => name), entries);
  });
  await step("the browser's Back asks for no seat", async () => {
    await page.goBack();
    await page.getByText("This page has no session.").waitFor();
    await page.goForward();
  });
  await step("she moves up and gets a seat, on a simulated host that is not for browsers", async () => {
    await page.getByRole("link", { name: "Laboratory" }).click();
    await page.getByText(/You are number .2. in the queue/).waitFor();
    await usher("queue", "cancel", "--yes", (await waiting())[0].name.replace("queueEntries/", ""));
    await page.getByText(/You are number .1. in the queue/).waitFor();
    await usher("resource", "update", "lab", "--pool=desks");
    await page.getByRole("button", { name: "Download the .rdp file" }).waitFor();
  });
}

// The other page is on the same host, so that the browser sends the cookie.
async function forgery(page) {
  const elsewhere = createServer((request, response) => response.setHeader("content-type", "text/html")
    .end(`<iframe src="${portal}"></iframe>`)).listen(0, "127.0.0.1");
  await once(elsewhere, "listening");
  const other = await page.context().newPage();
  try {
    await other.goto(`http://127.0.0.1:${elsewhere.address().port}/`);
    assert.ok(!other.frames()[1].url().startsWith(portal), "the portal is in no frame");
    await other.evaluate((url) => fetch(url, { method: "POST", mode: "no-cors", credentials: "include", body: "{}" })
      .catch(() => "the browser keeps the answer from the page"), `${portal}api/sign-out`);
    await page.goto(portal);
    await page.getByRole("link", { name: "Ledger" }).waitFor();
  } finally {
    elsewhere.close();
  }
}

const consoleCall = (page, method, request = {}) => page.evaluate(async ([name, body]) => (await fetch(
  `/console/usher.v1.${name}`, { method: "POST", headers: { "content-type": "application/json" }, body })).json(),
[method, JSON.stringify(request)]);

async function staff(browser, carol) {
  await step("the console acts as the person, and not as the gateway", async () => {
    assert.equal(await carol.getByRole("link", { name: "Console" }).count(), 0);
    assert.equal((await consoleCall(carol, "PoolService/ListPools")).code, "permission_denied");
    const bob = await visit(browser, `${portal}console/`, { locale: "de-DE" });
    await bob.getByRole("link", { name: "Mit Organisationskonto anmelden" }).click();
    await bob.locator("#username").fill("bob");
    await bob.locator("#password").fill(site.password);
    await bob.locator("#sign-in").click();
    await bob.getByText("desks").first().waitFor();
    assert.equal((await consoleCall(bob, "RoleService/GetCaller")).caller.identity, "user:bob");
    assert.equal((await consoleCall(bob, "PoolService/DeletePool", { name: "pools/empty" })).code, "permission_denied");
    assert.equal((await consoleCall(bob, "BackupService/SaveBackup")).code, "permission_denied");
    assert.deepEqual(bob.faults, []);
  });
  await step("the link of 'usher console' signs the administrator in, and leaves the address", async () => {
    const page = await visit(browser, (await usher("console", `--url=${portal}`)).link);
    await page.waitForURL(`${portal}console/`);
    assert.ok((await consoleCall(page, "RoleService/GetCaller")).caller.roles.includes("ROLE_ADMIN"));

    await page.getByRole("searchbox", { name: "User, host" }).fill("aro");
    await page.keyboard.press("Enter");
    await page.getByRole("table", { name: "Similar names" }).getByRole("link", { name: "carol" }).click();
    await page.getByRole("table", { name: "Current sign-ins" }).getByText("directory").first().waitFor();
    await page.getByRole("table", { name: "Attempts" }).getByText("sign-in", { exact: true }).first().waitFor();
    await inThreeWidths(page, "console-person");
    for (const method of ["SignInAttemptService/UnlockSignIn", "SignInService/SignOutUser"]) {
      assert.ok((await consoleCall(page, method, { user: "bob" })).header, method);
    }
    await page.getByRole("navigation").getByRole("link", { name: "Backups" }).click();
    await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Download backup" }).click()]);
  });
}

await publish();
await until("the portal is healthy", () => fetch(`${portal}healthz`).then(({ ok }) => ok, () => false));
await withHeadlessShell(async (browser) => {
  const page = await visit(browser, portal);
  await tiles(page);
  await moveTheAddress(browser);
  await seats(page);
  await step("another page can neither frame the portal nor sign her out", () => forgery(page));
  await branding(browser, portal);
  await staff(browser, page);
  await realServers(browser);
  await secondFactor(browser, page);
  assert.deepEqual(page.faults, []);
});
