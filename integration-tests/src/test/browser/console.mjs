// A day in the console of a real broker without TLS. Argument: its address. The hosts h-1 to h-3 join the pool office.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { newPage } from "./browser.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";
import { chartsShowSitePoolAndHost, grantsAndChangesHaveNames, highLoadStandsOut } from "./console-figure-steps.mjs";
import {
  aMenuWorksByKeyboardAndOutlastsARefresh, aPhoneCollapsesTheSidebar, thePreviousPageCannotBeClickedWhileTheNextLoads
} from "./console-frame-steps.mjs";
import { anIdleSessionCanBeWatched, signOutWithoutGateway } from "./console-portal-steps.mjs";
import { accept, act, confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";
import { Site } from "./site.mjs";

const HOSTILE = "<img src=x onerror=alert(1)>'\"$(id) שלום";

const address = process.argv[2];
const site = new Site(address);

const button = (page, name) => page.getByRole("button", { name });

async function search(page, text) {
  await page.getByRole("searchbox", { name: "User, host" }).fill(text);
  await page.keyboard.press("Enter");
}

async function aNewSitePublishesItsFirstDesktop(page) {
  await page.getByRole("heading", { name: "Welcome to it" }).waitFor();
  await button(page, "Publish").click();
  await page.getByLabel("ID", { exact: true }).fill("Not an id");
  await dialog(page).getByText("The change cannot be applied.").waitFor();
  assert.ok(await button(dialog(page), "Publish").isDisabled());
  await page.getByLabel("ID", { exact: true }).fill("desktop");
  await page.getByLabel("Display name").fill("Anna's <b>desk</b>");
  await dialog(page).getByText("Dry run passed").waitFor();
  assert.equal(await dialog(page).locator("code").textContent(),
    "usher resource create desktop --kind=desktop --display-name='Anna'\\''s <b>desk</b>' --pool=office");
  assert.deepEqual((await site.call("ResourceService/ListResources")).resources, [], "a dry run changes nothing");
  const buffer = await page.screenshot({ clip: { x: 0, y: 0, width: 32, height: 32 } });
  await page.getByLabel("Icon").selectOption("Upload a file");
  await page.getByLabel("Image file").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer });
  await confirm(page, "Publish");
  const { resource } = await site.call("ResourceService/GetResource", { name: "resources/desktop" });
  assert.equal(resource.icon, `data:image/png;base64,${buffer.toString("base64")}`);
  await page.getByRole("region", { name: "Pools" }).waitFor();
  await page.getByRole("heading", { name: "Welcome" }).waitFor({ state: "hidden" });
}

async function theHelpDeskHelpsAUserWithAHostileName(page) {
  await site.logOn({ user: HOSTILE, resource: "resources/desktop", clientName: "<script>alert(2)</script>" });
  await site.until("SessionService/ListSessions", {}, ({ sessions }) => sessions[0].state === "STATE_ACTIVE");
  await visit(page, "Sessions");
  await page.getByLabel("User contains").fill("nobody");
  await page.getByText("No sessions match.").waitFor();
  await page.getByLabel("User contains").fill("ONERROR");
  await row(page, HOSTILE).waitFor();
  await search(page, "src=x");
  await page.getByRole("region", { name: "Similar names" }).getByRole("link", { name: HOSTILE }).click();
  await button(page, "Message").click();
  assert.equal(await page.locator("h1 bdi").textContent(), HOSTILE);
  assert.equal(await page.locator("main img, main script, main b, dialog img").count(), 0, "names are only text");

  // The broker gets the message, and its answer is lost.
  await page.getByLabel("Text").fill("Please save your work.");
  await dialog(page).getByText("The message will be sent to 1 connected session.").waitFor();
  await page.route("**/RequestActions", (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await button(dialog(page), "Send").click();
  await confirm(page, "Try again");
  const { actions } = await site.call("ActionService/ListActions");
  assert.deepEqual(actions.map(({ text }) => text), ["Please save your work."], "nothing is done twice");
  await row(page, "Message").getByText("done").waitFor();

  assert.equal(await page.getByRole("link", { name: "Watch" }).count(), 0, "only a portal can show a desktop");
  await act(page, /^Disconnect/);
  await confirm(page, "Disconnect");
  await page.getByText("disconnected for").waitFor();
  await page.getByText("A disconnected session cannot get a message").waitFor();
  await button(page, "Log off").click();
  await confirm(page, "Log off");
  await page.getByText("No session: the one on").waitFor();
}

async function theHelpDeskSeesWhyAUserHasNoDesktop(page) {
  await visit(page, "Published");
  await button(page, "Edit desktop").click();
  await page.getByLabel("Allowed groups").fill("staff");
  await confirm(page, "Save");
  await site.attempt("SessionService/AssignSession", { user: "zoe", resource: "resources/desktop", groups: ["hr"] });
  await search(page, "zoe");
  await page.getByText(/^No session: a filtering rule denies access to the user/).waitFor();
  await page.getByText("denied: no rule of resource desktop allows it; its rules ask for the group staff").waitFor();

  await visit(page, "Audit log");
  await row(page, "Created pool office").waitFor();
  assert.equal(await row(page, "became the primary").count(), 0, "the site's own entries are hidden");
  await button(row(page, /^Changed resource desktop/), "Undo").click();
  await dialog(page).getByText("This change opens to everyone: desktop.").waitFor();
  await fitsEverywhere(page, "confirmation");
  await accept(page, "Undo");
  await row(page, /^Changed resource desktop/).getByText("undone").waitFor();
  await page.getByLabel("Show").selectOption("Also the site's own");
  await row(page, "became the primary").first().waitFor();
  await search(page, "zoe");
  await page.getByRole("link", { name: "Simulate logon to desktop" }).click();
  await page.getByText("would request desktop and get h-").waitFor();
}

async function aGroupThatLetAUserInIsNotShownAsADenial(page) {
  await site.call("ResourceService/CreateResource", { resourceId: "payroll", resource: {
    kind: "KIND_DESKTOP", pools: ["pools/office"], defaultEffect: "FILTER_EFFECT_DENY",
    filterRules: [{ ruleId: "hr", effect: "FILTER_EFFECT_ALLOW", criteria: [{ kind: "KIND_GROUP", objects: ["hr"] }] }]
  } });
  await site.attempt("SessionService/AssignSession", { user: "yan", resource: "resources/payroll", groups: ["it"] });
  const { session } = await site.logOn({ user: "yan", resource: "resources/payroll", groups: ["hr"] });
  await search(page, "yan");
  await row(page, "payroll").getByText("unless by a group").waitFor();
  await site.until("SessionService/GetSession", { name: session }, (found) => found.session.state === "STATE_ACTIVE");
  await site.call("ActionService/RequestActions", { kind: "KIND_LOG_OFF", session });
  await site.until("SessionService/ListSessions", { user: "yan" }, ({ sessions }) => sessions.length === 0);
}

async function aHostIsDrainedByKeyboardAmongMany(page) {
  const { host } = await site.logOn({ user: "bob", resource: "resources/desktop" });
  const id = host.replace("hosts/", "");
  await Promise.all(Array.from({ length: 100 }, (unused, number) => site.call("HostService/AddHost",
    { hostId: `lost-${number}`, host: { pool: "pools/office", agentlessAddress: `127.0.0.1:${1000 + number}` } })));
  await visit(page, "Hosts");
  await page.getByText("103 hosts").waitFor();
  assert.equal(await row(page, "lost-").count(), 100, "the lost hosts come first");
  await page.getByRole("link", { name: "Next page" }).click();
  await row(page, "h-3").waitFor();
  await page.getByRole("main").getByRole("link", { name: "Sessions" }).click();
  await page.getByText("100 of 103 hosts").waitFor();
  await page.locator("tbody tr:first-child", { hasText: id }).filter({ hasText: "1 of" }).waitFor();
  await page.getByRole("link", { name: "Next page" }).click();
  await page.getByText("3 of 103 hosts").waitFor();
  await page.getByLabel("Name contains").pressSequentially(id);
  await page.getByText("1 host", { exact: true }).waitFor();
  assert.equal(await page.locator(".filters input:focus").count(), 1, "typing goes on, now on the first page");

  await button(page, `Drain host ${id}`).press("Enter");
  await dialog(page).getByText("1 user has a session there.").waitFor();
  await page.keyboard.press("Enter");
  await row(page, id).getByText("draining").waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.ariaLabel), `Enable host ${id}`, "the focus is back");
  await page.keyboard.press("Enter");
  await confirm(page, "Enable");
  await site.until("HostService/GetHost", { name: host }, (found) => found.host.logonControl.endsWith("ENABLED"));

  await row(page, id).getByRole("link", { name: id }).click();
  await page.getByText(/^Address127\.0\.0\.1:\d+Agent version.+Agent connected since/).waitFor();
  await page.screenshot({ path: "target/pictures/console-host.png" });
}

async function longListsComeAPageAtATime(page) {
  const rows = page.locator("tbody tr");
  await visit(page, "Audit log");
  await page.getByText(/^50 of 1\d\d changes$/).waitFor();
  assert.equal(await rows.count(), 50);
  await row(page, "Drained host h-").waitFor();
  await page.getByLabel("Person or object contains").fill("LOST-");
  await page.getByText("50 of 100 changes").waitFor();
  await page.getByRole("link", { name: "Next page" }).click();
  await page.getByRole("link", { name: "Next page" }).waitFor({ state: "hidden" });
  assert.equal(await row(page, "Added host lost-").count(), 50);

  const added = await Promise.all(Array.from({ length: 101 }, (unused, number) =>
    site.logOn({ user: `many-${number}`, resource: "resources/desktop" })));
  await visit(page, "Sessions");
  await page.getByText(`100 of ${added.length + 1} sessions`).waitFor();
  assert.equal(await rows.count(), 100);
  await page.getByRole("link", { name: "Next page" }).click();
  await page.getByText("2 of 102 sessions").waitFor();
  await visit(page, "Reports");
  await page.getByLabel("Report").selectOption("Totals by user");
  await page.getByText("100 users on this page").waitFor();
  await page.getByRole("link", { name: "Next page" }).click();
  await row(page, "zoe").waitFor();
  await site.call("ActionService/RequestActions", { kind: "KIND_LOG_OFF", pool: "pools/office" });
  await site.until("SessionService/ListSessions", {}, ({ sessions }) => sessions.length === 0);
}

async function theReportsTellWhoUsedTheSite(page) {
  await site.attempt("SessionService/AssignSession",
    { user: "=1+1", resource: "resources/nothing", clientAddress: "203.0.113.9" });
  await visit(page, "Reports");
  await page.getByRole("table", { name: "Totals by day" }).waitFor();
  await page.getByRole("img", { name: /^Users: peak [1-9]/ }).locator("canvas").waitFor();
  await page.getByLabel("Report").selectOption("Totals by user");
  await row(page, "bob").waitFor();
  await page.getByLabel("Report").selectOption("All events");
  await page.getByRole("row").filter({ hasText: "session end" }).filter({ hasText: HOSTILE }).waitFor();
  assert.equal(await page.locator("main img").count(), 0, "names are only text");
  await page.screenshot({ path: "target/pictures/console-access-events.png" });

  await page.getByLabel("Report").selectOption("Failures");
  await page.getByRole("table", { name: "Failures" }).getByText("access denied").waitFor();
  await page.getByLabel("Only this user").fill("=1+1");
  await page.getByText("access denied").waitFor({ state: "hidden" });
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, "Download CSV").click()]);
  assert.match(await readFile(await saved.path(), "utf8"),
    /^\uFEFFtime,event,.+\r\n.{19},launch-refused,'=1\+1,203.0.113.9,,,nothing,,,resource-not-found,1,\S+\r\n$/);
}

async function maintenanceIsPlannedAndWatched(page) {
  await visit(page, "Schedules");
  await button(page, "Schedule maintenance").click();
  await page.getByLabel("ID", { exact: true }).fill("patch");
  await page.getByLabel("Repeat").selectOption("Every Sunday");
  await confirm(page, "Create");
  await row(page, "patch").getByText("Every Sunday at 02:00").waitFor();

  await visit(page, "Notifications");
  await button(page, "New rule").click();
  await page.getByLabel("ID", { exact: true }).fill("lost");
  await page.getByLabel("Notify about").selectOption("Lost hosts");
  await confirm(page, "Save");
  await row(page, "lost").getByText("Lost hosts: above 0 for 5 min").waitFor();
}

// The site is younger than an hour, so the page gets another past.
async function theOverviewTellsHowFullTheSiteWas(page) {
  const hours = [3, 8, 5]
    .map((peakSessions, hour) => ({ startTime: `2026-03-02T0${hour}:00:00Z`, peakSessions, seats: 8 }));
  await page.route("**/ListPoolUsage", (route) => route.fulfill({ json: { hours } }));
  await visit(page, "Overview");
  await page.getByText(/Peak: 8 sessions on Mon,? 2 Mar.+01:00 \(100 % of capacity\). Capacity was reached in 1 hour/)
    .waitFor();
}

// This site has no gateway, so the page gets the warnings of one that has.
async function theOverviewLeadsWithProblemsAndUsers(page) {
  const conditions = Array.from({ length: 7 }, (unused, number) =>
    ({ type: "gateway-down", severity: "SEVERITY_WARNING", message: `gateway g${number} is down` }));
  const status = await site.call("ClusterService/GetClusterStatus");
  await page.route("**/GetClusterStatus", (route) => route.fulfill({ json: { ...status, conditions } }));
  await visit(page, "Overview");
  await page.getByRole("region", { name: "Site health" }).getByText("8 problems").waitFor(); // With the lost hosts.
  await page.getByText("2 more").click();
  await page.getByText("gateway g6 is down").waitFor();
  await page.unrouteAll({ behavior: "wait" });
  assert.equal(await page.getByText("Primary:").count(), 0);
  await page.getByRole("table", { name: "Turned away" }).getByRole("link", { name: "zoe" }).click();
  await page.getByRole("heading", { name: "zoe" }).waitFor();
}

// Portals record these, and this site has none, so the page gets another record.
async function aPersonsPageTellsOfAnExpiredPasswordAndOfWhoWatched(page) {
  const recorded = [
    { kind: "KIND_SIGN_IN_FAILED", detail: "password-expired" },
    { kind: "KIND_SHADOW", detail: "view-declined", clientName: "user:olga" }
  ].map((event, number) => ({ ...event, position: `${number}`, user: "nina", eventTime: new Date().toISOString() }));
  await page.route("**/ListAccessEvents", (route) => route.fulfill(
    { json: { events: recorded.filter(({ kind }) => route.request().postDataJSON().filter.kinds.includes(kind)) } }));
  await search(page, "nina");
  await page.getByText(/^The latest sign-in failed .+: password expired\.$/).waitFor();
  await page.getByText("olga asked to watch: declined", { exact: true }).waitFor();
  assert.equal(await page.getByText("matches this exact name").count(), 0);
  await page.unrouteAll({ behavior: "wait" });
}

async function everyPageFitsOnAPhone(page) {
  for (const name of await page.getByRole("navigation").getByRole("link").allTextContents()) {
    await visit(page, name);
    await fitsEverywhere(page, name.toLowerCase().replace(" ", "-"));
  }
  await search(page, "x".repeat(200));
  await page.getByText("No session, recent request or host matches").waitFor();
  await fitsEverywhere(page, "long-name");
}

async function anotherPageChangesNothingAndFramesNothing(page) {
  const server = createServer((request, response) => response.setHeader("content-type", "text/html").end("<body>"));
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  const target = `${address}usher.v1.PoolService/CreatePool`;
  await page.evaluate(async ([target, address]) => {
    const request = { method: "POST", body: '{"poolId": "forged", "pool": {}}' };
    const headers = { "content-type": "application/json" };
    await Promise.allSettled([fetch(target, { ...request, headers }), fetch(target, { ...request, mode: "no-cors" })]);
    const frame = Object.assign(document.createElement("iframe"), { src: address });
    await new Promise((loaded) => document.body.append(Object.assign(frame, { onload: loaded })));
  }, [target, address]);
  assert.equal(await page.frameLocator("iframe").locator("#search").count(), 0, "the console is in no frame");

  const [posted] = await Promise.all([page.waitForResponse(target), page.evaluate((action) => {
    const form = Object.assign(document.createElement("form"), { action, method: "POST", enctype: "text/plain" });
    form.append(Object.assign(document.createElement("input"),
      { name: '{"poolId": "forged", "pool": {"description": "', value: '"}}' }));
    document.body.appendChild(form).submit();
  }, target)]);
  assert.equal(posted.status(), 403);
  assert.equal((await site.attempt("PoolService/GetPool", { name: "pools/forged" })).code, "not_found");
}

// The routes stand in for a gateway's portal.
async function aPortalSignsInAndOut(page) {
  let isSignedIn = true;
  await page.route(/\/\?/, (route) => route.fulfill({ body: "the portal" }));
  await page.route("**/api/sign-out", (route) => {
    isSignedIn = false;
    return route.fulfill({ json: { next: "/?bye" } });
  });
  await page.route("**/console/**", async (route) => isSignedIn || route.request().method() === "GET"
    ? route.fulfill({ response: await route.fetch({ url: route.request().url().replace("/console/", "/") }) })
    : route.fulfill({ status: 401, json: { code: "unauthenticated" } }));
  await page.goto(`${address}console/`);
  assert.equal(await page.getByRole("link", { name: "My desktops" }).getAttribute("href"), "/");
  const { session } = await site.logOn({ user: "vera", resource: "resources/desktop" });
  await visit(page, "Sessions");
  for (const [name, mode] of [["Watch", "view"], ["Control", "control"]]) {
    assert.equal(await row(page, "vera").getByText(name, { exact: true }).getAttribute("href"),
      `/shadow.html?session=${session.replace("sessions/", "")}&mode=${mode}`);
  }
  await anIdleSessionCanBeWatched(page, "vera");
  await signOutWithoutGateway(page, () => page.goto(`${address}console/`));
  await button(page, "Sign out").click();
  await page.waitForURL("**/?bye");
  await page.goto(`${address}console/`, { waitUntil: "commit" });
  await page.waitForURL("**/?next=console");
}

await site.call("PoolService/CreatePool", { poolId: "office", pool: {} });
await site.until("HostService/ListHosts", {}, ({ hosts }) => hosts.length === 3);
await withHeadlessShell(async (browser) => {
  const page = await newPage(browser, { timezoneId: "UTC" });
  await page.goto(address);
  for (const story of [
    aNewSitePublishesItsFirstDesktop, theHelpDeskHelpsAUserWithAHostileName, theHelpDeskSeesWhyAUserHasNoDesktop,
    aMenuWorksByKeyboardAndOutlastsARefresh, thePreviousPageCannotBeClickedWhileTheNextLoads, aPhoneCollapsesTheSidebar,
    chartsShowSitePoolAndHost, highLoadStandsOut, grantsAndChangesHaveNames,
    aHostIsDrainedByKeyboardAmongMany, maintenanceIsPlannedAndWatched, theOverviewTellsHowFullTheSiteWas,
    theReportsTellWhoUsedTheSite, aGroupThatLetAUserInIsNotShownAsADenial, theOverviewLeadsWithProblemsAndUsers,
    aPersonsPageTellsOfAnExpiredPasswordAndOfWhoWatched, everyPageFitsOnAPhone, longListsComeAPageAtATime,
    aPortalSignsInAndOut
  ]) {
    console.log(story.name);
    await story(page, site).catch(async (failure) => {
      console.log(await page.locator("body").innerText());
      throw failure;
    });
    assert.deepEqual(page.faults, []);
  }
  await anotherPageChangesNothingAndFramesNothing(await newPage(browser));
});
