// An administrator's pages of the console, in the site that console.mjs leaves behind.
// Arguments: the console's address, and the file to save a backup to.
import assert from "node:assert/strict";
import { ADMINISTRATION } from "./administration-stories.mjs";
import { backupsAreScheduledAndTakenOnRequest } from "./backup-stories.mjs";
import { newPage } from "./browser.mjs";
import { anUntouchedFormChangesNothing, everyPageFitsWithLargeText, everyPageRenders } from "./every-page.mjs";
import { FORMS } from "./form-stories.mjs";
import { GUIDANCE } from "./guidance-stories.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";
import { act, confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";
import { Site } from "./site.mjs";
import { UPLOADS } from "./upload-stories.mjs";

const [address, backupFile] = process.argv.slice(2);
const site = new Site(address);

const button = (place, name) => place.getByRole("button", { name, exact: true });

async function aPoolIsEditedWithoutOverwritingAColleague(page) {
  const name = "pools/tuned";
  await site.call("PoolService/CreatePool", { poolId: "tuned", pool: { hostWeight: 200, lingerTimeout: "600s" } });
  await visit(page, "Pools");
  await row(page, "tuned").getByText("250 (site)").waitFor();
  await button(page, "Edit pool tuned").click();
  await page.getByLabel("Disconnected timeout").fill("soon");
  await dialog(page).getByText("“soon” is not a timeout").waitFor();
  await page.getByLabel("Disconnected timeout").fill("8h");
  await page.getByLabel("Linger timeout").fill("");
  await dialog(page).getByText("Dry run passed").waitFor();
  await confirm(page, "Save");
  const { pool } = await site.call("PoolService/GetPool", { name });
  assert.deepEqual([pool.disconnectedTimeout, pool.lingerTimeout, pool.hostWeight], ["28800s", undefined, 200]);

  await row(page, "tuned").getByText("8h").waitFor();
  await button(page, "Edit pool tuned").click();
  await site.call("PoolService/UpdatePool", { pool: { name, maxSessionsPerHost: 9 } });
  await page.getByLabel("Seats per host").fill("5");
  await dialog(page).getByText("Someone else has changed “Seats per host” meanwhile").waitFor();
  await page.getByLabel("Seats per host").fill("");
  await page.getByLabel("Disconnected timeout").fill("1h30m");
  await confirm(page, "Save");
  const { pool: both } = await site.call("PoolService/GetPool", { name });
  assert.deepEqual([both.disconnectedTimeout, both.maxSessionsPerHost], ["5400s", 9]);
}

async function aScheduleIsEditedToTakeAHostAtATime(page) {
  await visit(page, "Schedules");
  await button(page, "Edit schedule patch").click();
  await dialog(page).getByText("No changes yet.").waitFor();
  const steps = page.getByLabel("Steps", { exact: true });
  assert.equal(await steps.inputValue(), "-15m=drain\n1h=enable");
  await steps.fill("soon=reboot");
  await dialog(page).getByText("“soon” is not a time for “Steps”").waitFor();
  await steps.fill("0s=drain-until-restart\n20m=reboot\n0s=message:We restart at 03:50.");
  await page.getByLabel("Time of day").fill("03:30");
  await page.getByLabel("Hosts at a time").fill("101");
  await dialog(page).getByText("The change cannot be applied.").waitFor();
  await page.getByLabel("Hosts at a time").fill("1");
  await dialog(page).getByText("Dry run passed.").waitFor();
  await dialog(page).getByText(/usher schedule update patch --cron='30 3 \* \* 0' .+ --batch-size=1 --etag=/).waitFor();
  await fitsEverywhere(page, "schedule-dialog");
  await confirm(page, "Save");
  await row(page, "patch").getByText("Every Sunday at 03:30").waitFor();
  await row(page, "patch").getByText("1 at a time").waitFor();
  const { schedule } = await site.call("ScheduleService/GetSchedule", { name: "schedules/patch" });
  assert.deepEqual([schedule.batchSize, ...schedule.steps.map(({ offset }) => offset)], [1, "0s", "0s", "1200s"]);

  await site.call("ScheduleService/CreateSchedule", {
    scheduleId: "running",
    schedule: {
      pool: schedule.pool, startTime: new Date().toISOString(), batchSize: 2,
      steps: [{ offset: "0s", action: "ACTION_ENABLE" }, { offset: "3600s", action: "ACTION_ENABLE" }]
    }
  });
  await row(page, "running").getByText(/Batch 1: \S+, \S+$/).waitFor();
  assert.equal(await button(page, "Edit schedule running").count(), 0);
  await fitsEverywhere(page, "schedules");
}

async function aPoolGetsPowerSettings(page) {
  await site.call("PoolService/CreatePool", { poolId: "desks", pool: { dedicated: "DEDICATION_USER" } });
  await visit(page, "Pools");
  await act(page, "Power settings of pool desks");
  await page.getByLabel("Start and stop hosts with demand").check();
  await page.getByLabel("Scheduled minimums").fill("weekdays 8-18 = 1");
  await dialog(page).getByText("time window must look like").waitFor();
  // Begins in three days, so that it starts no host during this test.
  const day = new Date(Date.now() + 3 * 86_400_000).toUTCString().slice(0, 3);
  await page.getByLabel("Scheduled minimums").fill(`${day} 7:30-18:00 = 1`);
  await page.getByLabel("Holidays").fill("2027-01-01");
  await dialog(page).getByText("not needed for 15m will be stopped").waitFor();
  await fitsEverywhere(page, "power-settings");
  await confirm(page, "Save");
  const { pool } = await site.call("PoolService/GetPool", { name: "pools/desks" });
  assert.deepEqual([pool.autoPower, pool.scheduledMinimums, pool.holidays],
    [true, [{ window: `${day.toLowerCase()} 07:30-18:00`, hosts: 1 }], ["2027-01-01"]]);
  await row(page, "desks").getByText("automatic, scheduled").waitFor();
  await fitsEverywhere(page, "power-pools");
}

async function aHostThatIsOffIsNoProblem(page) {
  await site.call("HostService/AddHost",
    { hostId: "d1", host: { pool: "pools/desks", agentlessAddress: "127.0.0.1:9" } });
  await page.goto(`${address}#find=hosts/d1`);
  await act(page, "Set machine of d1");
  await page.getByRole("textbox", { name: "Machine" }).fill("xen:d1");
  await dialog(page).getByText("has no power driver 'xen' (it has lab)").waitFor();
  await page.getByRole("textbox", { name: "Machine" }).fill("lab:d1");
  await confirm(page, "Save");
  await act(page, "Stop d1");
  await confirm(page, "Stop");
  await page.getByText("off, by an administrator").waitFor();
  await page.goto(`${address}#pool=desks`);
  await page.getByRole("table", { name: "Hosts", exact: true }).getByText("off for").waitFor();
  await fitsEverywhere(page, "power-hosts");
  await visit(page, "Overview");
  await row(page, "desks").getByText("1 host off").waitFor();
  assert.equal(await page.getByText("Pool desks:").count(), 0);
  await fitsEverywhere(page, "power-overview");
}

async function theHelpDeskSeesWhyAMachineDidNotStart(page) {
  await site.call("ResourceService/CreateResource",
    { resourceId: "desk", resource: { kind: "KIND_DESKTOP", pools: ["pools/desks"] } });
  await site.call("BindingService/CreateBinding", { binding: { host: "hosts/d1", pool: "pools/desks", user: "dora" } });
  await site.call("SessionService/AssignSession", { user: "dora", resource: "resources/desk", maxWait: "60s" });
  await page.goto(`${address}#find=dora`);
  await page.getByText(/d1 failed to start at .*status 1/).waitFor();
  await fitsEverywhere(page, "power-user");
  await page.locator(".failure").getByRole("link", { name: "d1" }).click();
  await button(page, "Start d1").waitFor();
  await fitsEverywhere(page, "power-host");
}

async function anUnreachableHostIsNamedWithCauseAndRemedy(page) {
  const resource = { kind: "KIND_DESKTOP", pools: ["pools/office"] };
  await site.call("ResourceService/CreateResource", { resourceId: "probe", resource });
  await site.call("PoolService/ControlPoolLogons", { name: "pools/office", logonControl: "LOGON_CONTROL_ENABLED" });
  const { assignment } = await site.call("SessionService/AssignSession", { user: "uwe", resource: "resources/probe" });
  const { session, fence, host } = assignment;
  const report = (result) => site.call("HostHealthService/ReportLogon", { session, fence, ...result });
  await report({ outcome: "LOGON_OUTCOME_SUCCEEDED", duration: "1.4s" });
  await report({ outcome: "LOGON_OUTCOME_UNREACHABLE", detail: "<b>timed out</b>" });
  await page.goto(`${address}#view=hosts`);
  const unhealthy = page.getByRole("row").filter({ hasText: "unhealthy: unreachable" });
  await unhealthy.getByText("1.4 s").waitFor();
  await fitsEverywhere(page, "health-hosts");
  await unhealthy.getByRole("link", { name: host.replace("hosts/", "") }).click();
  await page.getByText("(<b>timed out</b>). What to do: check firewalls").waitFor();
  await fitsEverywhere(page, "health-host");
}

async function aNewCertificateIsTrusted(page) {
  const report = (digits, nla) => site.call("HostIdentityService/ReportHostIdentity",
    { name: "hosts/d1", identity: { certificateSha256: digits.repeat(8), nla } });
  await report("0123abcd", true);
  await report("4567cdef", false);
  await page.goto(`${address}#find=hosts/d1`);
  await page.getByText("Trusted (first use)").waitFor();
  await fitsEverywhere(page, "trust-host");
  await button(page, "Trust the new identity of d1").click();
  await page.getByText("The host no longer uses NLA.").waitFor();
  await fitsEverywhere(page, "trust-dialog");
  await confirm(page, "Trust");
  await page.getByText("Trusted (administrator)").waitFor();
}

async function aLockoutNeedsAConfirmation(page) {
  await site.call("RoleService/GrantRole", { identity: "ou:portals", role: "ROLE_PORTAL" });
  await page.goto(`${address}#view=roles`);
  await page.getByRole("button", { name: /^Revoke portal from/ }).click();
  await page.getByText("no portal left, nobody can sign in").waitFor();
  assert.ok(await page.getByRole("button", { name: "Revoke", exact: true }).isDisabled());
  await fitsEverywhere(page, "lockout");
  await page.getByLabel("Allow a lockout").check();
  await confirm(page, "Revoke");
  await page.getByText("No roles have been granted.").waitFor();
}

async function aStoppedGatewayIsRemoved(page) {
  const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
  const gateway = {
    name: "gateways/dmz", version: "1.0", portalAddress: "0.0.0.0:443", rdpAddresses: ["0.0.0.0:3389"],
    certificates: [
      { kind: "KIND_CLIENT", startTime: inDays(-1), expireTime: inDays(300) },
      { kind: "KIND_ACME", startTime: inDays(-77), expireTime: inDays(12.5) }
    ]
  };
  await site.call("GatewayService/RegisterGateway", { gateway });
  await site.call("GatewayService/RegisterGateway", { gateway, stopping: true });
  await visit(page, "Gateways");
  await row(page, "dmz").getByText("stopped for").waitFor();
  await row(page, "dmz").getByText("Portal (ACME): expires in 12 d").waitFor();
  await fitsEverywhere(page, "gateway");
  await button(page, "Remove gateway dmz").click();
  await confirm(page, "Remove");
  await page.getByText("No gateway has reported yet.").waitFor();
}

async function theBrandingIsPreviewedAndSaved(page) {
  const buffer = await page.screenshot({ clip: { x: 40, y: 12, width: 96, height: 32 } });
  const logo = `data:image/png;base64,${buffer.toString("base64")}`;
  const upload = (contents) =>
    page.getByLabel("Image file").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: contents });
  await visit(page, "Branding");
  await button(page, "Edit branding").click();
  await page.getByLabel("Name").fill("<b>Acme</b>");
  await page.getByRole("textbox", { name: "Colour" }).fill("#8a2b5e");
  await page.getByLabel("Sign-in notice").fill("For staff only.\nUse is recorded.");
  await page.getByRole("combobox", { name: "Logo" }).selectOption("Upload a file");
  await upload(Buffer.alloc(65 << 10));
  await dialog(page).getByText("The file is not a PNG or JPEG image").waitFor();
  await upload(buffer);
  await dialog(page).locator(`img[src="${logo}"]`).waitFor();
  await dialog(page).getByRole("group", { name: "Preview" }).getByText("<b>Acme</b>").waitFor();
  await confirm(page, "Save");
  const { branding } = await site.call("SiteService/GetBranding");
  assert.deepEqual([branding.title, branding.color, branding.logo], ["<b>Acme</b>", "#8a2b5e", logo]);
  await page.getByRole("main").getByRole("img", { name: "Colour #8a2b5e" }).waitFor();
  await fitsEverywhere(page, "branded");
}

async function onlyAWholeBackupIsSaved(page) {
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await visit(page, "Backups");
  const cuts = [
    [(body) => body.slice(0, body.lastIndexOf("\x1e")), "The backup is incomplete"],
    [(body) => body.slice(0, body.length / 2), "The connection broke"]
  ];
  for (const [cut, reason] of cuts) {
    await page.route("**/SaveBackup",
      async (route) => route.fulfill({ body: cut(await (await route.fetch()).text()) }), { times: 1 });
    await button(page, "Download backup").click();
    await page.getByText(`The download failed, and no file was saved. ${reason}`).waitFor();
  }
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download backup").click()]);
  await download.saveAs(backupFile);
  await page.getByText(`Downloaded ${download.suggestedFilename()}`).waitFor();
  assert.equal(downloads.length, 1);
  console.log(await page.getByRole("status").locator("code").textContent());
}

await withHeadlessShell(async (browser) => {
  const page = await newPage(browser);
  await page.goto(address);
  for (const story of [
    aPoolIsEditedWithoutOverwritingAColleague, aScheduleIsEditedToTakeAHostAtATime, aPoolGetsPowerSettings,
    aHostThatIsOffIsNoProblem, theHelpDeskSeesWhyAMachineDidNotStart, aStoppedGatewayIsRemoved,
    theBrandingIsPreviewedAndSaved, onlyAWholeBackupIsSaved, anUnreachableHostIsNamedWithCauseAndRemedy,
    aNewCertificateIsTrusted, aLockoutNeedsAConfirmation, ...GUIDANCE, ...ADMINISTRATION, ...UPLOADS,
    backupsAreScheduledAndTakenOnRequest, ...FORMS,
    anUntouchedFormChangesNothing, everyPageRenders, everyPageFitsWithLargeText
  ]) {
    await story(page, site).catch(async (failure) => {
      console.log(await page.locator("body").innerText());
      throw failure;
    });
    assert.deepEqual(page.faults, []);
  }
});
