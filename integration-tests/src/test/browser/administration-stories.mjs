// The console's forms for the site, its resources and its hosts. settings.mjs runs these stories last.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { rootCertificates } from "node:tls";
import {
  card, connectDirectory, field, fill, openSettings, publishApplication, requireSecondFactor, runTest
} from "./administration-steps.mjs";
import { act, confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";

const PASSWORD = " s3cret with spaces ";

const file = (name, text) => ({ name, mimeType: "application/octet-stream", buffer: Buffer.from(text) });
const shows = (page, text) => dialog(page).getByText(text).waitFor();

async function savedKeys(site, id) {
  const { config } = await site.call("SiteConfigService/GetSiteConfig");
  return config.sections.find((one) => one.id === id).settings.filter(({ isSet }) => isSet).map(({ key }) => key);
}

async function anApplicationGetsAFolderLimitsAndRules(page, site) {
  await publishApplication(page, { id: "ledger", name: "Ledger", commandLine: "ledger", group: "accounting" });
  await act(page, "New folder");
  await fill(page, { ID: "finance" });
  await confirm(page, "Create");
  await row(page, "finance").waitFor();
  await act(page, "Edit ledger");
  await field(page, "Folder").selectOption("finance");
  await dialog(page).getByLabel("Restrict by user").check();
  assert.equal(await field(page, "Rules").inputValue(), "groups: allow; group=accounting");
  for (const group of await dialog(page).locator("summary").all()) {
    await group.click();
  }
  await field(page, "Downloading files").check();
  const rule = "lan: allow; client-address=10.0.0.0/8; time=..2040-07-31 Europe/Berlin";
  await fill(page,
    { "Rules": rule, "Concurrent users": "5", "Required labels": "gpu=yes" });
  await shows(page, "only in a browser tab");
  await fitsEverywhere(page, "resource-dialog");
  await confirm(page, "Save");
  const { resource } = await site.call("ResourceService/GetResource", { name: "resources/ledger" });
  assert.deepEqual(
    [resource.folder, resource.blockedTransfers, resource.filterRules[0].ruleId, resource.requiredLabels],
    ["folders/finance", ["TRANSFER_FILES_FROM_HOST"], "lan", [{ key: "gpu", value: "yes" }]]);
  await row(page, "Ledger").getByText("5 licences").waitFor();
  assert.deepEqual(resource.filterRules[0].criteria[1].objects, ["..2040-07-31 Europe/Berlin"]);
  await page.getByText("files restricted by ledger in pool office").first().waitFor();
  await row(page, "Ledger").locator("use").waitFor();
  await fitsEverywhere(page, "resources");
}

async function aWindowsHostIsAddedMovedAndAssigned(page, site) {
  await visit(page, "Hosts");
  await act(page, "Add a Windows host");
  await field(page, "Pool").selectOption("tuned");
  await fill(page, { Address: "127.0.0.1:10", ID: "win1" });
  await shows(page, "No gateway relays connections");
  await confirm(page, "Add");
  await page.goto(`${site.address}#pool=tuned`);
  await act(page, "Move host win1");
  await field(page, "Pool").selectOption("desks");
  await confirm(page, "Move");
  await visit(page, "Pools");
  await act(page, "Delete pool tuned");
  await confirm(page, "Delete");
  await row(page, "tuned").waitFor({ state: "hidden" });
  await visit(page, "Dedicated hosts");
  await act(page, "Assign a host");
  // A personal desktop is often named after its owner.
  await fill(page, { "Host ID": "win1", "User name": "win1" });
  await confirm(page, "Assign");
  await row(page, "win1").getByRole("cell").getByRole("link", { name: "win1" }).click();
  await card(page, "Second factor").waitFor();
  await visit(page, "Dedicated hosts");
  await fitsEverywhere(page, "owners");
  await act(page, "Release host win1");
  await confirm(page, "Release");
  await row(page, "win1").waitFor({ state: "hidden" });
  await visit(page, "Audit log");
  await row(page, "Assigned host win1 to user win1").waitFor();
}

async function aWebhookIsSavedOnlyOnceItsTestPasses(page, site) {
  let status = 503;
  let requests = 0;
  const server = createServer((request, response) => {
    requests++;
    response.writeHead(status, { connection: "close" }).end();
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  await openSettings(page, "Webhook notifications");
  await fill(page, { URL: `http://127.0.0.1:${server.address().port}/` });
  await shows(page, "Dry run passed");
  assert.equal(requests, 0, "a dry run contacts no server");
  await act(dialog(page), "Save");
  await shows(page, "The test failed, so nothing was saved.");
  await field(page, "Save although the test failed").waitFor();
  assert.deepEqual(await savedKeys(site, "webhook"), []);
  await fill(page, { URL: `http://127.0.0.1:${server.address().port}/hook` });
  await dialog(page).getByText("Dry run passed").waitFor({ state: "attached" });
  assert.ok(await dialog(page).getByText("Dry run passed").isHidden(), "nothing is green beside a failed test");
  await fitsEverywhere(page, "failed-test");
  status = 204;
  assert.match(await runTest(page), /The test passed/);
  assert.ok(await field(page, "Save although the test failed").isHidden());
  await confirm(page, "Save");
  assert.deepEqual(await savedKeys(site, "webhook"), ["webhook.url"]);
  await act(card(page, "Webhook notifications"), /^Remove/);
  await confirm(page, "Remove");
  assert.deepEqual(await savedKeys(site, "webhook"), []);
}

// Portals test a directory, and this site has none, so the page gets the answer of two.
async function aDirectoryIsTestedAndKeepsItsSecret(page, site) {
  await visit(page, "Overview");
  await card(page, "Finish setting up").getByRole("button", { name: "Connect a directory" }).waitFor();
  const tested = [];
  const found = { steps: [{ title: "Connect" }], user: "vera", groups: ["staff", "<b>hr</b>"] };
  await page.route("**/TestSiteConfig", (route) => {
    tested.push(route.request().postDataJSON().changes.find(({ key }) => key.endsWith(".password")).values[0]);
    return route.fulfill({ json: { results: ["g1", "g2"].map((id) => ({ machine: `gateways/${id}`, ...found })) } });
  });
  assert.deepEqual(await connectDirectory(page, {
    servers: "ldaps://127.0.0.1:9", ca: file("ca.crt", rootCertificates[0]), base: "dc=corp", account: "usher@corp",
    password: PASSWORD, user: "vera"
  }), found.groups);
  assert.deepEqual(tested, [PASSWORD], "one test, with the password as it was typed");
  await page.unrouteAll({ behavior: "wait" });

  const sections = [{ section: "sign-in.directory", overridden: true }];
  await site.call("GatewayService/RegisterGateway", { gateway: { name: "gateways/old", sections } });
  await page.reload();
  await card(page, "Directory").getByText("Gateway old ignores these settings").waitFor();
  await card(page, "Host accounts").getByText("Off, because “Directory” is set up.").waitFor();
  await fitsEverywhere(page, "site-settings");
  await act(card(page, "Directory"), /^Edit/);
  const { y, height } = await dialog(page).getByRole("button", { name: "Test", exact: true }).boundingBox();
  assert.ok(y + height < page.viewportSize().height, "Test is in view without scrolling");
  await fill(page, { Servers: "dc1" });
  await shows(page, "Enter “Password” again, because “Servers” has changed.");
  await fill(page, { Password: PASSWORD });
  await shows(page, /“Servers”.*ldaps:\/\/HOST/);
  await shows(page, "--prompt=sign-in.directory.password");
  assert.ok(!(await page.content()).includes(PASSWORD.trim()));
  await fitsEverywhere(page, "directory-dialog");
  await dialog(page).getByLabel("File for CA certificates").setInputFiles(file("ca.der", [0x30, 0x82, 0]));
  await shows(page, "ca.der is not UTF-8 text");
  await confirm(page, "Cancel");
}

async function theOverviewShowsWhatIsLeftToDo(page, site) {
  await requireSecondFactor(page);
  assert.ok((await site.call("SiteService/GetSecuritySettings")).securitySettings.secondFactorRequired);
  await visit(page, "Overview");
  const list = card(page, "Finish setting up");
  const done = (title) => list.getByRole("listitem").filter({ hasText: title }).getByText("done", { exact: true });
  await done("Directory").waitFor();
  await done("Second factor").waitFor();
  assert.equal(await done("Certificate").count(), 0);
  await fitsEverywhere(page, "checklist");
  await act(list, "Dismiss");
  await list.waitFor({ state: "hidden" });
}

async function removingTheAdministratorsDirectoryNeedsAConfirmation(page, site) {
  await site.call("RoleService/GrantRole", { identity: "group:admins", role: "ROLE_ADMIN" });
  await visit(page, "Settings");
  await act(card(page, "Directory"), /^Remove/);
  await shows(page, "The change cannot be applied.");
  await field(page, "Allow a lockout").check();
  await confirm(page, "Remove");
  assert.deepEqual(await savedKeys(site, "sign-in.directory"), []);
}

export const ADMINISTRATION = [
  anApplicationGetsAFolderLimitsAndRules, aWindowsHostIsAddedMovedAndAssigned, aWebhookIsSavedOnlyOnceItsTestPasses,
  aDirectoryIsTestedAndKeepsItsSecret, theOverviewShowsWhatIsLeftToDo,
  removingTheAdministratorsDirectoryNeedsAConfirmation
];
