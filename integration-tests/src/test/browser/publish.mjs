// Publishes an installed application in the console. Host h1 has Mousepad and Galculator; h2 lacks Galculator.
// Arguments: the console's address, and a folder for screenshots.
import assert from "node:assert/strict";
import { join } from "node:path";
import { newPage } from "./browser.mjs";
import { withHeadlessShell } from "./headless-shell.mjs";
import { Site } from "./site.mjs";

const [address, screenshots] = process.argv.slice(2);
const site = new Site(address);

async function theChoiceFillsTheForm(page, dialog) {
  await page.getByRole("button", { name: "Publish" }).click();
  await page.getByLabel("Kind").selectOption("Application");
  await dialog.getByText("<img src=x> Notes").waitFor();
  assert.equal(await dialog.locator("img[src=x]").count(), 0, "names are only text");
  await dialog.getByRole("radio", { name: "Mousepad", exact: true }).check();
  await dialog.getByText("usher resource create mousepad --application=org.xfce.mousepad --pool=office").waitFor();
  await page.screenshot({ path: join(screenshots, "applications.png") });

  await page.getByRole("searchbox", { name: "Installed applications" }).fill("galc");
  assert.equal(await dialog.getByRole("radio").count(), 1);
  await dialog.getByRole("radio", { name: "Galculator Missing on 1 of 2 hosts" }).check();
  await dialog.getByText('"galculator" is not installed on host h2.').waitFor();
  const picture = dialog.locator("label:visible img");
  await picture.evaluate((image) => image.decode());
  const icon = await picture.getAttribute("src");
  await page.screenshot({ path: join(screenshots, "warning.png") });
  await dialog.getByRole("button", { name: "Publish" }).click();
  await page.getByText("Published.", { exact: true }).waitFor();

  const { resource } = await site.call("ResourceService/GetResource", { name: "resources/galculator" });
  assert.deepEqual([resource.kind, resource.displayName, resource.commandLine, resource.icon],
    ["KIND_APPLICATION", "Galculator", "galculator", icon]);
}

async function aMistypedCommandGetsAWarning(page, dialog) {
  await page.getByRole("button", { name: "Edit galculator" }).click();
  await page.getByLabel("Command line").fill("galcluator");
  await dialog.getByText('"galcluator" is not installed on 2 hosts (h1, h2).').waitFor();
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByRole("row", { name: /galculator/ }).getByText("not installed on 2 of 2 hosts").waitFor();
  assert.equal(await page.getByRole("table").getByText("not installed").count(), 1);
}

async function aDesktopKeepsNothingOfAChoice(page, dialog) {
  await page.getByRole("button", { name: "Publish" }).click();
  await page.getByLabel("ID", { exact: true }).fill("mine");
  await page.getByLabel("Kind").selectOption("Application");
  await dialog.getByRole("radio", { name: "Mousepad", exact: true }).check();
  await page.getByLabel("Kind").selectOption("Desktop");
  await dialog.getByText("Dry run passed").waitFor();
  assert.equal(await dialog.locator("code").textContent(),
    "usher resource create mine --kind=desktop --display-name=Mine --pool=office");
}

async function aPoolShowsTheSeatsThatItsHostsHave(page, dialog) {
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await site.call("HostService/UpdateHost", { host: { name: "hosts/h1", maxSessions: 10 } });
  await site.call("HostService/UpdateHost", { host: { name: "hosts/h2", maxSessions: 30 } });
  await page.goto(`${address}#view=pools`);
  await page.getByRole("row", { name: /office/ }).getByText("20 on average").waitFor();
}

await withHeadlessShell(async (browser) => {
  const page = await newPage(browser, { viewport: { width: 1280, height: 1000 } });
  await page.goto(address);
  await page.getByRole("link", { name: "Published" }).click();
  await page.getByRole("heading", { name: "Published" }).waitFor();
  const stories = [
    theChoiceFillsTheForm, aMistypedCommandGetsAWarning, aDesktopKeepsNothingOfAChoice,
    aPoolShowsTheSeatsThatItsHostsHave
  ];
  for (const story of stories) {
    await story(page, page.getByRole("dialog")).catch(async (failure) => {
      console.log(await page.locator("body").innerText());
      throw failure;
    });
    assert.deepEqual(page.faults, []);
  }
});
