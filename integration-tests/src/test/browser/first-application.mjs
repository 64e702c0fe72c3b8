// A user replaces an initial password, and opens an application: FirstLogonStories.
import { awaitTerminal, open, signIn, withPage } from "./installed-site.mjs";
import { changePassword } from "./new-password-steps.mjs";

const [portal, user, initialPassword, password] = process.argv.slice(2);

await withPage(async (page) => {
  await signIn(page, portal, user, initialPassword);
  await changePassword(page, password, "You must choose a longer password");
  await open(page, "terminal");
  await awaitTerminal(page);
});
