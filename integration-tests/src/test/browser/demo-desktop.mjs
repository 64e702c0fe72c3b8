// A visitor of the demo does what the user guide says: ScriptedDemoIT.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { open, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password] = process.argv.slice(2);
const PDF = Buffer.from("%PDF-1.7\nA letter\n");
const BACKGROUND = [900, 400];

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  return readFile(await file.path());
}

// Runs in the page: whether the pixel at this place of the desktop is light.
function isLight([x, y]) {
  const canvas = document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas");
  return canvas.getContext("2d").getImageData(x, y, 1, 1).data.every((value) => value > 150);
}

await withPage(async (page) => {
  await signIn(page, portal, user, password);
  await open(page, "Office desktop");
  await page.getByRole("button", { name: "Download a file" }).waitFor();
  await page.locator("#picker").setInputFiles({ name: "letter.pdf", mimeType: "application/pdf", buffer: PDF });
  await page.getByText("to “Uploads”").waitFor();

  await page.waitForFunction(isLight, [600, 280]);
  await page.mouse.click(600, 320);
  await page.keyboard.type("lp ");
  await page.keyboard.press("Shift+U");
  await page.keyboard.type("ploads/letter.pdf\n");
  assert.deepEqual(await download(page, "Download PDF"), PDF);

  await page.getByRole("button", { name: "Download a file" }).click();
  await page.getByRole("button", { name: "Uploads" }).click();
  assert.deepEqual(await download(page, "letter.pdf"), PDF);

  await page.mouse.click(...BACKGROUND, { button: "right" });
  await page.waitForFunction(isLight, [BACKGROUND[0] + 4, BACKGROUND[1] - 40 + 50]);
  await page.screenshot({ path: "target/pictures/demo-desktop.png" });
  for (const key of ["ArrowUp", "ArrowUp", "Enter"]) {
    await page.keyboard.press(key);
  }
  await page.getByText(/locked/).first().waitFor();
  assert.deepEqual(page.faults, []);
}, { viewport: { width: 1100, height: 700 } });
