// Two people named Vera sign in with the passwords of their domains: DomainStories.
import assert from "node:assert/strict";
import { awaitTerminal, labPage, open, signIn, withPage } from "./installed-site.mjs";

const [portal, ofCorp, ofPartner] = process.argv.slice(2);

// Opens the desktop that both have, and returns whether the one for the group staff was offered.
async function work(page, user, password) {
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "Shared", exact: true }).waitFor();
  const isStaff = await page.getByRole("link", { name: "Ledger", exact: true }).isVisible();
  await open(page, "Shared");
  await awaitTerminal(page);
  await page.context().close();
  return isStaff;
}

await withPage(async (page, browser) => {
  assert.equal(await work(page, "vera@corp.example", ofCorp), true);
  assert.equal(await work(await labPage(browser), "vera@partner.example", ofPartner), false);
  assert.equal(await work(await labPage(browser), "CORP\\vera", ofCorp), true);
});
