// Alice opens her desktop at the portal of a new site. When its machine is switched off, she follows the advice of the
// page and goes on at another portal: FirstDesktopIT.
import { newPage, withBrowser } from "./browser.mjs";

const [address, otherAddress, password] = process.argv.slice(2);

async function openDesktop(page, portal) {
  await page.goto(portal);
  await page.getByLabel("User name").fill("alice");
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("link", { name: "Desktop", exact: true }).click();
  await page.locator("canvas").waitFor();
  await page.locator("#curtain").waitFor({ state: "hidden" });
}

await withBrowser(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(180_000);
  await openDesktop(page, address);
  console.log("the desktop is shown");
  await page.getByText("If your workspace has another address").waitFor();
  await openDesktop(page, otherAddress);
  // The README's screenshot. Nothing signals that the whole screen has been drawn.
  await page.waitForTimeout(3_000);
  await page.screenshot({ path: "target/pictures/desktop.png" });
}, ["--no-proxy-server"]);
