// A user clicks a desktop whose machine is off, waits for it, and types a line that ends with a log-off: PowerStory.
import { newPage, withBrowser } from "./browser.mjs";

const [address, user, password, line] = process.argv.slice(2);

// Runs in the page: whether a white terminal fills the session.
function showsTerminal() {
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot?.querySelector("canvas");
  if (!canvas?.width || !document.querySelector("#curtain").hidden) {
    return false;
  }
  const context = new OffscreenCanvas(10, 10).getContext("2d");
  context.drawImage(canvas, 0, 0, 10, 10);
  return context.getImageData(8, 7, 1, 1).data.every((value) => value > 240);
}

await withBrowser(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(100_000);
  try {
    await page.goto(address);
    await page.getByLabel("User name").fill(user);
    await page.getByLabel("Password", { exact: true }).fill(password);
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByRole("link", { name: "on-demand", exact: true }).click();
    await page.getByText("Starting your desktop").waitFor();
    console.log("starting");
    await page.waitForFunction(showsTerminal, null, { polling: 250 });
    await page.locator("canvas").click();
    await page.keyboard.type(`${line}\n`, { delay: 20 });
    await page.getByText("You have been logged off").waitFor();
  } finally {
    console.log(await page.locator("body").innerText());
  }
}, ["--no-proxy-server"]);
