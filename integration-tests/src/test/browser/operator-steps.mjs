// An operator takes the calls of two users: part of roles.mjs.
import assert from "node:assert/strict";
import { openUser, resetSecondFactor } from "./help-desk-steps.mjs";

/**
 * @param {import("playwright-core").Page} page the operator's console
 * @param {(method: string, request: object) => Promise<unknown>} call acts as an administrator, and then as a portal
 */
export async function helpUsersToSignIn(page, call) {
  await call("RoleService/GrantRole", { identity: "cn:alice", role: "ROLE_PORTAL" });
  await call("RoleService/GrantRole", { identity: "user:boss", role: "ROLE_ADMIN" });
  await call("SignInAttemptService/FinishSignInAttempt",
    { attemptId: crypto.randomUUID(), outcome: "OUTCOME_PASSWORD_EXPIRED", account: "l1", clientAddress: "192.0.2.7" });
  // A host is called l1, too.
  for (const user of ["l1", "boss"]) {
    await call("SecondFactorService/ResetSecondFactors", { user, linkSecret: "s".repeat(43) });
  }

  const sent = page.waitForRequest((request) =>
    request.url().endsWith("/ResetSecondFactors") && !request.postDataJSON().validateOnly);
  const link = await resetSecondFactor(page, "l1", "https://desk.example/");
  assert.equal(link, `https://desk.example/#enroll=${(await sent).postDataJSON().linkSecret}`);
  await page.getByText(/^The latest sign-in failed .+: password expired\.$/).waitFor();
  await page.screenshot({ path: "target/pictures/console-help-desk.png", fullPage: true });

  await openUser(page, "boss");
  await page.getByRole("button", { name: "Reset second factor" }).click();
  await page.getByLabel("Portal address").fill("https://desk.example");
  await page.getByText("user boss has a role in this site").waitFor();
  await page.screenshot({ path: "target/pictures/console-reset-staff.png" });
  await page.getByRole("button", { name: "Cancel" }).click();
}
