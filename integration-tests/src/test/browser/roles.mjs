// The console of a new site with TLS, for people with different roles. Prints the command with which a host joins.
// Arguments: the console's address, and pairs of certificate and key for alice, an administrator, and for olga.
import assert from "node:assert/strict";
import { lookUpAUser } from "./auditor-steps.mjs";
import { newPage } from "./browser.mjs";
import { everyPageRenders } from "./every-page.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";
import { revokeACredential } from "./credential-steps.mjs";
import { helpUsersToSignIn } from "./operator-steps.mjs";

const [address, ...files] = process.argv.slice(2);

async function enter(browser, certPath, keyPath) {
  const clientCertificates = [{ origin: new URL(address).origin, certPath, keyPath }];
  const page = await newPage(browser, { ignoreHTTPSErrors: true, clientCertificates });
  await page.goto(address);
  return page;
}

async function call(page, method, data) {
  const response = await page.request.post(`${address}usher.v1.${method}`, { data });
  assert.ok(response.ok(), await response.text());
}

// The buttons of the overview, and whether there is a way to the changes.
async function offered(page, role) {
  await page.reload();
  await page.getByText(`olga · ${role}`).waitFor();
  return [
    ...await page.locator("#page button:not([aria-haspopup])").allTextContents(),
    ...await page.getByRole("link", { name: "Audit log" }).allTextContents()
  ];
}

await withHeadlessShell(async (browser) => {
  const alice = await enter(browser, files[0], files[1]);
  await alice.getByRole("button", { name: "Add a host" }).click();
  await alice.getByRole("button", { name: "Create token" }).click();
  console.log(await alice.locator("code", { hasText: "host join" }).textContent());
  await call(alice, "PoolService/CreatePool", { poolId: "lab", pool: {} });
  await call(alice, "HostService/AddHost",
    { hostId: "l1", host: { pool: "pools/lab", agentlessAddress: "127.0.0.1:9" } });

  const olga = await enter(browser, files[2], files[3]);
  await olga.getByRole("heading", { name: "Sign in" }).waitFor();
  await call(alice, "RoleService/GrantRole", { identity: "cn:olga", role: "ROLE_AUDITOR" });
  assert.deepEqual(await offered(olga, "auditor"), ["Audit log"]);
  await lookUpAUser(olga);
  await everyPageRenders(olga);
  await alice.goto(`${address}#view=roles`);
  await alice.reload();
  await alice.getByRole("button", { name: "Grant a role" }).click();
  await alice.getByRole("combobox", { name: "Type" }).selectOption("Certificate");
  await alice.getByRole("textbox", { name: "Name", exact: true }).fill("olga");
  await alice.getByRole("button", { name: "Grant", exact: true }).click();
  await alice.getByRole("button", { name: /^Revoke auditor from .certificate olga/ }).click();
  await alice.getByRole("button", { name: "Revoke", exact: true }).click();
  await alice.getByRole("dialog").waitFor({ state: "hidden" });
  assert.deepEqual(await offered(olga, "operator"), ["Drain", "Enable"]);
  assert.equal(await olga.getByRole("link", { name: "Backups" }).count(), 0);
  const backup = await olga.request.post(`${address}usher.v1.BackupService/SaveBackup`, { data: {} });
  assert.equal((await backup.json()).code, "permission_denied");
  await olga.getByRole("link", { name: "Reports" }).click();
  await olga.getByText("Nothing was recorded in this period.").waitFor();
  assert.deepEqual(await olga.getByLabel("Report").getByRole("option").allTextContents(),
    ["Totals by day", "Totals by resource", "Totals by host"]);
  await helpUsersToSignIn(olga, (method, request) => call(alice, method, request));
  await everyPageRenders(olga);
  await revokeACredential(alice, (method, request) => call(alice, method, request));
  assert.deepEqual([...alice.faults, ...olga.faults], []);
});
