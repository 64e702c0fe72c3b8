// Signs in with a host account at each of the given portals: MachineChangeStories.
import { signIn, withPage } from "./installed-site.mjs";

const [user, password, ...portals] = process.argv.slice(2);

await withPage(async (page) => {
  for (const portal of portals) {
    await signIn(page, portal, user, password);
    await page.getByRole("button", { name: "Sign out" }).waitFor({ timeout: 30_000 });
  }
});
