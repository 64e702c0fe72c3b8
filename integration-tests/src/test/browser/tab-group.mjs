// A user outside xrdp's TerminalServerUsers is told so, and gets her desktop once she is a member: XrdpStories.
import { awaitScreen, onHost, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password] = process.argv.slice(2);

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await page.getByRole("link", { name: "Desktop", exact: true }).click();
  await page.getByText("isn’t allowed to sign in to the remote computer").waitFor();
  await onHost('adduser "$1" tsusers', user);
  await page.getByRole("button", { name: "Try again" }).click();
  await awaitScreen(page);
});
