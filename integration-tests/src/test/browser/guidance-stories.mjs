// Places where the console keeps an administrator from guessing, or from losing work. settings.mjs runs these stories.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { expandGroups, field, fill } from "./administration-steps.mjs";
import { act, confirm, dialog, fitsEverywhere, row, visit } from "./console-steps.mjs";

const shows = (page, text) => dialog(page).getByText(text).waitFor();

// Does something that makes the browser ask, and answers.
async function answer(page, step, isYes) {
  const asked = page.waitForEvent("dialog").then((question) => isYes ? question.accept() : question.dismiss());
  await Promise.all([asked, step()]);
}

async function aFilledFormSurvivesEscapeAndBack(page, site) {
  await site.call("PoolService/CreatePool",
    { poolId: "guided", pool: { method: "BALANCING_METHOD_ROUND_ROBIN", autoPower: true } });
  await visit(page, "Roles");
  await visit(page, "Pools");
  await row(page, "guided").getByText("round-robin").waitFor();
  await act(page, "Edit pool guided");
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "hidden" });

  await act(page, "Edit pool guided");
  await expandGroups(page);
  await fill(page, { "Ticket lifetime": "45s" });
  await answer(page, () => page.keyboard.press("Escape"), false);
  await answer(page, () => page.keyboard.press("Escape"), false);
  await answer(page, () => page.evaluate(() => history.back()), false);
  await page.waitForURL(/view=pools/);
  await shows(page, "--ticket-lifetime=45s");
  await fitsEverywhere(page, "pool-advanced");
  await answer(page, () => page.evaluate(() => history.back()), true);
  await page.getByRole("heading", { name: "Roles" }).waitFor();
  assert.ok(await dialog(page).isHidden());
}

async function knownGroupsAreOfferedAndOthersGetAWarning(page, site) {
  await site.call("SignInService/CreateSignIn", {
    signIn: { user: "anna", groups: ["finance", "<b>hr</b>"], method: "METHOD_DIRECTORY" },
    token: `usher_signin_${randomBytes(32).toString("base64url")}`
  });
  const png = await page.screenshot({ clip: { x: 0, y: 0, width: 8, height: 8 } });
  const icon = `data:image/png;base64,${Buffer.concat([png, Buffer.alloc(4096)]).toString("base64")}`;
  for (const [resourceId, more] of [["budget", {}], ["pictured", { icon }]]) {
    await site.call("ResourceService/CreateResource",
      { resourceId, resource: { kind: "KIND_DESKTOP", pools: ["pools/guided"], ...more } });
  }
  await visit(page, "Published");
  await act(page, "Edit budget");
  await fill(page, { "Allowed groups": "finanse" });
  await shows(page, /No user has signed in with the group .+finanse.+ Did you mean .+finance/);
  await fitsEverywhere(page, "unknown-group");
  await act(dialog(page), "finance");
  assert.equal(await field(page, "Allowed groups").inputValue(), "finance");
  await confirm(page, "Save");

  await visit(page, "Roles");
  await act(page, "Grant a role");
  await act(dialog(page), "<b>hr</b>");
  await shows(page, "usher role grant operator 'group:<b>hr</b>'");
  await fill(page, { Name: "finanse" });
  await shows(page, "Did you mean");
  await fitsEverywhere(page, "grant-dialog");
  await confirm(page, "Cancel");
}

async function theAuditLogShowsRulesAndWhyThereIsNoUndo(page, site) {
  await site.call("ResourceService/UpdateResource", { resource: { name: "resources/pictured", displayName: "Art" } });
  await visit(page, "Audit log");
  await row(page, "Changed resource budget").getByText("groups: allow; group=finance").waitFor();
  await row(page, "Changed resource pictured").getByText("No undo: the earlier settings were too large").waitFor();
  await fitsEverywhere(page, "audit-rules");
}

async function aMistypedNameLeadsToTheUser(page, site) {
  await page.goto(`${site.address}#find=ana`);
  const anna = page.getByRole("table", { name: "Similar names" }).getByRole("link", { name: "anna" });
  await anna.waitFor();
  assert.ok(await page.getByRole("heading", { name: "Access to resources" }).isHidden());
  await fitsEverywhere(page, "mistyped");
  await anna.click();
  await row(page, "budget").getByText("allowed").waitFor();
}

async function aWarningLinksToTheFieldThatEndsIt(page, site) {
  const setHostAccounts = (...values) => site.call("SiteConfigService/UpdateSiteConfig",
    { changes: [{ key: "sign-in.host-accounts", values }], allowLockout: true });
  await setHostAccounts("false");
  await visit(page, "Overview");
  const warning = page.getByRole("link", { name: /sign-in.host-accounts=true under Settings/, includeHidden: true });
  await warning.waitFor({ state: "attached" });
  await page.getByRole("region", { name: "Site health" }).locator("details")
    .evaluateAll((all) => all.forEach((details) => details.toggleAttribute("open", true)));
  await fitsEverywhere(page, "linked-warning");
  await warning.click();
  await page.getByRole("button", { name: "Edit security settings" }).waitFor();
  await setHostAccounts("true");
  await setHostAccounts();
}

export const GUIDANCE = [
  aFilledFormSurvivesEscapeAndBack, knownGroupsAreOfferedAndOthersGetAWarning, theAuditLogShowsRulesAndWhyThereIsNoUndo,
  aMistypedNameLeadsToTheUser, aWarningLinksToTheFieldThatEndsIt
];
