// Alice opens her desktop at the portal of a new site, and stays until its machine is switched off: FirstDesktopIT.
import { newPage, withBrowser } from "./browser.mjs";

const [address, password] = process.argv.slice(2);

await withBrowser(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(180_000);
  await page.goto(address);
  await page.getByLabel("User name").fill("alice");
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("link", { name: "desktop", exact: true }).click();
  await page.locator("canvas").waitFor();
  await page.locator("#curtain").waitFor({ state: "hidden" });
  console.log("the desktop is shown");
  await page.getByText("The connection is interrupted").waitFor();
}, ["--no-proxy-server"]);
