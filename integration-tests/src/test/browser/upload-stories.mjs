// Files as administrators bring them to the console: part of settings.mjs.
import assert from "node:assert/strict";
import { act, confirm, dialog, fitsEverywhere, visit } from "./console-steps.mjs";

const PFX = "../broker-node/src/test/resources/io/usher/node/command/self-signed.pfx";
// The start of a JPEG from a camera that was held upright.
const ROTATED = Buffer.from("ffd8ffe1002245786966000049492a0008000000010012010300010000000600000000000000", "hex");

async function aPhotographBecomesTheLogo(page, site) {
  const landscape = await page.screenshot({ type: "jpeg", clip: { x: 0, y: 0, width: 320, height: 160 } });
  const upload = (buffer) =>
    page.getByLabel("Image file").setInputFiles({ name: "logo.jpg", mimeType: "image/jpeg", buffer });
  await visit(page, "Branding");
  await act(page, "Edit branding");
  await page.getByRole("combobox", { name: "Logo" }).selectOption("Upload a file");
  await upload(landscape.subarray(0, -100));
  await dialog(page).getByText("The image is incomplete").waitFor();
  await upload(Buffer.concat([ROTATED, landscape.subarray(2)]));
  await confirm(page, "Save");

  const { branding } = await site.call("SiteService/GetBranding");
  const png = Buffer.from(branding.logo.split(",")[1], "base64");
  assert.deepEqual([png.readInt32BE(16), png.readInt32BE(20)], [80, 160], "upright, and scaled down");
}

async function aPfxFileBecomesThePortalsCertificate(page) {
  await visit(page, "Settings");
  const card = page.getByRole("region", { name: "Portal name and certificate" });
  await act(card, "Upload certificate");
  await page.getByLabel("Certificate file").setInputFiles(PFX);
  await page.getByLabel("Password of the PFX file").fill("a guess");
  await dialog(page).getByText("The password of self-signed.pfx is wrong").first().waitFor();
  await page.getByLabel("Password of the PFX file").fill("for tests");
  await dialog(page).getByText("Valid for desk.example.net until 2119").waitFor();
  await fitsEverywhere(page, "upload-certificate");
  await confirm(page, "Install");
  await card.getByText("desk.example.net").waitFor();
}

export const UPLOADS = [aPhotographBecomesTheLogo, aPfxFileBecomesThePortalsCertificate];
