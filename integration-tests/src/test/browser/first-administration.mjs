// A site is run from its console alone, and still works so after a restore: SiteLossStories.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import {
  connectDirectory, expandGroups, fill, openSettings, publishApplication, requireSecondFactor, runTest
} from "./administration-steps.mjs";
import { scheduleBackups } from "./backup-stories.mjs";
import { act, confirm, fitsEverywhere, row, visit } from "./console-steps.mjs";
import { resetSecondFactor } from "./help-desk-steps.mjs";
import {
  awaitTerminal, enrollApp, enterCode, labPage, open, openConsole, signIn, withPage
} from "./installed-site.mjs";

// Every account in the directory has this password.
const [story, portal, password, ...rest] = process.argv.slice(2);
const BASE = "dc=corp,dc=example";

const tile = (page, name) => page.getByRole("link", { name, exact: true });

async function connectMailServer(page, server, ca) {
  await openSettings(page, "Email notifications");
  await fill(page, {
    "SMTP server": server, "Sender": "usher@example.org", "Recipients": "admins@example.org", "User name": "usher",
    "Password": "wrong"
  });
  await expandGroups(page);
  await fill(page, { "CA certificates": await readFile(ca, "utf8") });
  assert.match(await runTest(page), /Authenticate[^]+the server refused the account/);
  await fill(page, { Password: password });
  await confirm(page, "Save");
}

async function prepare(page) {
  const [servers, ca, mailServer, mailCa] = rest;
  await openConsole(page, portal);
  await page.getByRole("img", { name: /^CPU: .+ Memory: peak \d+ %/ }).locator("canvas").waitFor();
  await fitsEverywhere(page, "installed-overview");
  const directory = { servers, ca, base: BASE, account: `uid=usher,${BASE}`, password, user: "carol" };
  assert.ok((await connectDirectory(page, directory)).includes("accounting"));
  await connectMailServer(page, mailServer, mailCa);
  await requireSecondFactor(page);
  await publishApplication(page, { id: "ledger", name: "Ledger", commandLine: "xterm", group: "accounting" });
  await visit(page, "Roles");
  await act(page, "Grant a role");
  await fill(page, { Name: "help-desk" });
  await confirm(page, "Grant");
}

// Prints the secret on Carol's new phone.
async function replaceLostPhone(hanna, browser) {
  const carol = await labPage(browser);
  await signIn(carol, portal, "carol", password);
  await enrollApp(carol);
  await tile(carol, "Ledger").waitFor();

  await signIn(hanna, portal, "hanna", password);
  await enrollApp(hanna);
  await tile(hanna, "Mousepad").waitFor();
  assert.equal(await tile(hanna, "Ledger").count(), 0, "Hanna is not in accounting");
  await hanna.getByRole("link", { name: "Console" }).click();
  const link = await resetSecondFactor(hanna, "carol");

  await signIn(carol, portal, "carol", password);
  await carol.getByText("Ask your help desk for a link").waitFor();
  await carol.goto("about:blank");
  // The lab has no DNS for the portal's name.
  await signIn(carol, portal + new URL(link).hash, "carol", password);
  console.log(await enrollApp(carol));
  await tile(carol, "Ledger").waitFor();
}

async function backUpEveryBroker(page) {
  const [passphrase] = rest;
  await openConsole(page, portal);
  await scheduleBackups(page, passphrase);
  for (const broker of ["m1", "m2", "m3"]) {
    await row(page, broker).getByText("Verified", { exact: true }).waitFor();
  }
}

async function openApplication(page) {
  const [secret] = rest;
  await signIn(page, portal, "carol", password);
  // The current code may be the one that she enrolled with.
  await enterCode(page, secret, "30 seconds");
  await open(page, "Ledger");
  await awaitTerminal(page);
}

await withPage({ prepare, replaceLostPhone, backUpEveryBroker, openApplication }[story]);
