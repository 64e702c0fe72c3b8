// Forms that refuse or warn, and pages that show what is in effect: part of settings.mjs.
import assert from "node:assert/strict";
import { act, confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";

const open = (page, name) => page.getByRole("button", { name, exact: true }).click();

async function refuses(page, label, value, text) {
  const field = dialog(page).getByLabel(label).and(page.locator("input:not([type=color])")).first();
  const before = await field.inputValue();
  await field.fill(value);
  await dialog(page).locator(".verdict", { hasText: label }).filter({ hasText: text }).waitFor();
  assert.equal(await field.getAttribute("aria-invalid"), "true", label);
  await field.fill(before);
}

async function anErrorNamesItsField(page) {
  await visit(page, "Settings");
  await open(page, "Edit general settings");
  await refuses(page, "Disconnected timeout", "900d", /365d|366d|30d/);
  await confirm(page, "Cancel");
  await open(page, "Edit security settings");
  await refuses(page, "Days to keep the access record", "0", /\b1\b/);
  await refuses(page, "Sign-in lifetime", "1s", "5m to 30d");
  await confirm(page, "Cancel");
  await visit(page, "Branding");
  await open(page, "Edit branding");
  await refuses(page, "Colour", "pink", "#");
  await confirm(page, "Cancel");
}

async function aChangeOfAnotherSectionBlocksNoForm(page, site) {
  await visit(page, "Settings");
  await open(page, "Edit security settings");
  await dialog(page).getByLabel("Sign-in lifetime").fill("7h");
  await dialog(page).getByText("Dry run passed").waitFor();
  await site.call("SiteService/UpdateBranding",
    { branding: { signInNotice: "Meanwhile" }, updateMask: "signInNotice" });
  await confirm(page, "Save");
  assert.equal((await site.call("SiteService/GetSecuritySettings")).securitySettings.signInLifetime, "25200s");
}

async function settingsThatCannotWorkDoNotPassQuietly(page, site) {
  await site.call("PoolService/CreatePool", { poolId: "clones", pool: {} });
  await visit(page, "Pools");
  await act(page, "Power settings of pool clones");
  await dialog(page).getByLabel("Template").first().fill("lab:mistyped");
  await dialog(page).getByLabel("Maximum machines").fill("3");
  await dialog(page).getByLabel("Use it although its check failed").waitFor();
  await fitsEverywhere(page, "template-check");
  await dialog(page).getByLabel("Use it although its check failed").check();
  await dialog(page).getByLabel("Hosts that always run").fill("5");
  await dialog(page).locator(".verdict", { hasText: /5 .+ 3/ }).waitFor();
  await dialog(page).getByLabel("I accept these consequences").waitFor();
  await page.reload();

  await visit(page, "Schedules");
  await open(page, "Schedule maintenance");
  await page.getByLabel("ID", { exact: true }).fill("late");
  await page.getByLabel("Repeat").selectOption("Once");
  await dialog(page).locator("input[type=datetime-local]").fill("2020-01-01T02:00");
  await dialog(page).locator(".verdict", { hasText: "will never run" }).waitFor();
  await page.reload();
}

async function aResourceShowsWhatItsFolderAllows(page, site) {
  const only = (group) => ({ defaultEffect: "FILTER_EFFECT_DENY", filterRules: [
    { ruleId: "groups", effect: "FILTER_EFFECT_ALLOW", criteria: [{ kind: "KIND_GROUP", objects: [group] }] }
  ] });
  await site.call("FolderService/CreateFolder",
    { folderId: "vault", folder: { state: "STATE_DISABLED", ...only("board") } });
  await site.call("ResourceService/CreateResource", { resourceId: "minutes",
    resource: { kind: "KIND_DESKTOP", pools: ["pools/office"], folder: "folders/vault", ...only("clerks") } });
  await visit(page, "Published");
  await row(page, "minutes").getByText("by folder vault").waitFor();
  await row(page, "minutes").getByText("and board (folder vault)").waitFor();
}

async function aRemovedHostIsNotTakenForAUser(page, site) {
  await page.goto(`${site.address}#find=hosts/lost-1`);
  await page.getByRole("button", { name: /^Drain/ }).waitFor();
  await site.call("HostService/DeleteHost", { name: "hosts/lost-1" });
  await page.getByText("There is no such host.").waitFor();
  assert.equal(await page.getByText("Second factor").count(), 0);
}

export const FORMS = [
  anErrorNamesItsField, aChangeOfAnotherSectionBlocksNoForm, settingsThatCannotWorkDoNotPassQuietly,
  aResourceShowsWhatItsFolderAllows, aRemovedHostIsNotTakenForAUser
];
