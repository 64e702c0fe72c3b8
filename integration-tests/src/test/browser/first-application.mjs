// Alice replaces her initial password, and opens an application at the portal of a new site: FirstDesktopIT.
import { newPage, withBrowser } from "./browser.mjs";
import { changePassword } from "./new-password-steps.mjs";

const [address, initialPassword, password] = process.argv.slice(2);

// Runs in the page: whether a white terminal fills the session, down to its right edge.
function showsMaximizedTerminal() {
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot?.querySelector("canvas");
  if (!canvas?.width || !document.querySelector("#curtain").hidden) {
    return false;
  }
  const context = new OffscreenCanvas(10, 10).getContext("2d");
  context.drawImage(canvas, 0, 0, 10, 10);
  return context.getImageData(9, 7, 1, 1).data.every((value) => value > 240);
}

await withBrowser(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(180_000);
  await page.goto(address);
  await page.getByLabel("User name").fill("alice");
  await page.getByLabel("Password", { exact: true }).fill(initialPassword);
  await page.getByRole("button", { name: "Sign in" }).click();
  await changePassword(page, password, "You must choose a longer password");
  await page.getByRole("link", { name: "terminal", exact: true }).click();
  await page.waitForFunction(showsMaximizedTerminal, null, { polling: 250 });
}, ["--no-proxy-server"]);
