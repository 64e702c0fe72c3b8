// An administrator gives a pool a new version of its template in the console, and checks it: TemplateStories.
import assert from "node:assert/strict";
import { openConsole, withPage } from "./installed-site.mjs";

const [portal, pool, template, unknownMachine] = process.argv.slice(2);

await withPage(async (page) => {
  const dialog = page.getByRole("dialog");
  const row = (table) => page.getByRole("table", { name: table }).getByRole("row", { name: new RegExp(`^${pool} `) });
  await openConsole(page, portal);
  await page.getByRole("link", { name: "Pools", exact: true }).click();

  await row("Pool settings").getByRole("button").last().click();
  await page.getByText("Power", { exact: true }).filter({ visible: true }).last().click();
  await dialog.getByLabel("Template").fill(template);
  await dialog.getByText("One trial clone is created first").waitFor();
  await dialog.getByRole("button", { name: "Save" }).click();
  await row("Templates").getByText(`Trying version 2 (${template})`).waitFor();

  await row("Templates").getByText("2 of at most 2").waitFor();
  assert.doesNotMatch(await row("Templates").innerText(), /the pool is full/);

  await row("Templates").getByRole("button", { name: "Check" }).click();
  await dialog.getByText(`${template} has passed the check`).waitFor();
  await dialog.getByText(unknownMachine).waitFor();
  await dialog.getByRole("button", { name: "Close" }).click();
  await row("Templates").getByText("1 machine to replace").waitFor();
});
