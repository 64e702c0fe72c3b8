// The console of a real broker in Chromium. Argument: the console's address.
import assert from "node:assert/strict";
import { newPage, withBrowser } from "./browser.mjs";

await withBrowser(async (browser) => {
  const page = await newPage(browser);
  await page.goto(process.argv[2]);
  await page.getByText("b1 leads").waitFor();
  assert.deepEqual(page.faults, []);
});
