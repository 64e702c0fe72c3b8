// Charts, colours and names: part of console.mjs.
import assert from "node:assert/strict";
import { assertAccessible, row, visit } from "./console-steps.mjs";

const plot = (page, name) => page.getByRole("region", { name: "Last 24 hours" }).getByRole("img", { name });

export async function chartsShowSitePoolAndHost(page, site) {
  const { session, fence, host } = await site.logOn({ user: "cleo", resource: "resources/desktop" });
  await site.until("SessionService/GetSession", { name: session }, (found) => found.session.state === "STATE_ACTIVE");
  await site.call("HostHealthService/ReportLogon",
    { session, fence, outcome: "LOGON_OUTCOME_SUCCEEDED", duration: "1.4s" });
  for (const [selection, name] of [["", ""], ["pool=office", "pools/office"], [`find=${host}`, host]]) {
    const [request] = await Promise.all(
      [page.waitForRequest("**/GetLoadHistory"), page.goto(`${site.address}#${selection}`)]);
    assert.equal(request.postDataJSON().name, name);
    for (const summary of [/^Sessions: peak 1 /, /^CPU: .+ Memory: peak \d+ %/, /^Logon time: .+ latest 1.4 s/]) {
      await plot(page, summary).locator("canvas").waitFor();
    }
  }
  await page.getByText("Hourly peaks").click();
  await page.getByRole("table", { name: "Hourly peaks" }).getByText("1.4 s").first().waitFor();

  await site.call("ActionService/RequestActions", { kind: "KIND_LOG_OFF", session });
  await site.until("SessionService/ListSessions", {}, ({ sessions }) => sessions.length === 0);
  await page.evaluate(() => dispatchEvent(new Event("changed")));
  await row(page, "cleo").waitFor({ state: "hidden" });
  assert.equal(await page.locator("canvas").count(), 3, "a refresh neither drops nor doubles a chart");
}

// Simulated hosts are never busy, so the page gets other figures.
export async function highLoadStandsOut(page, site) {
  const listed = await site.call("HostService/ListHosts");
  [1000, 850, 200].forEach((cpuPermille, index) => Object.assign(listed.hosts[index].load, { cpuPermille }));
  await page.route("**/ListHosts", (route) => route.fulfill({ json: listed }));
  await visit(page, "Hosts");
  assert.deepEqual(await page.locator("td .bad").allTextContents(), ["100 %"]);
  assert.deepEqual(await page.locator("td .warning").allTextContents(), ["high load", "85 %"]);
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    await assertAccessible(page, `high load, ${colorScheme}`);
  }
  await page.unrouteAll({ behavior: "wait" });
}

export async function grantsAndChangesHaveNames(page, site) {
  const grants = [{ identity: "ou:portals", role: "ROLE_PORTAL" }, { identity: "cn:olga", role: "ROLE_OPERATOR" }];
  await Promise.all(grants.map((grant) => site.call("RoleService/GrantRole", grant)));
  await visit(page, "Roles");
  const names = (name) => page.getByRole("table", { name }).getByRole("rowheader").allTextContents();
  assert.deepEqual([await names("People"), await names("Machines")], [["olga"], ["All portals"]]);
  await Promise.all(grants.map((grant) => site.call("RoleService/RevokeRole", { ...grant, allowLockout: true })));

  await site.call("SiteService/UpdateBranding", { branding: { signInNotice: "Hello" }, updateMask: "signInNotice" });
  await site.call("SiteService/UpdateSecuritySettings",
    { securitySettings: { name: "securitySettings", signInLifetime: "28800s" }, updateMask: "signInLifetime" });
  await visit(page, "Audit log");
  await row(page, "Granted the role portal to all portals").waitFor();
  await page.getByText("Sign-in notice: none → Hello").waitFor();
  await page.getByText("Sign-in lifetime: 12h → 8h").waitFor();
  assert.doesNotMatch(await page.getByRole("table").innerText(), /\b\d+-\d+\b/, "positions in the log are not shown");
}
