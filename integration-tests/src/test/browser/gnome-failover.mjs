// One user works in a tab before and after a line on standard input; another downloads an .rdp file: GnomeStories.
import { once } from "node:events";
import { argument, openDesktop, openTerminal, password, portal, typeUntil, user } from "./gnome-steps.mjs";
import { signIn, withPage } from "./installed-site.mjs";

async function downloadFile(page) {
  await signIn(page, portal, user, password);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: /Download an .rdp file for .GNOME/ }).click();
  await (await download).saveAs(argument);
}

async function work(page) {
  await openDesktop(page);
  await openTerminal(page);
  console.log("working");
  await once(process.stdin, "data");
  process.stdin.destroy();
  await typeUntil(page, "touch after", "after");
  await page.screenshot({ path: "target/pictures/tab-gnome.png" });
}

await withPage(argument.endsWith(".rdp") ? downloadFile : work, { viewport: { width: 1100, height: 700 } });
