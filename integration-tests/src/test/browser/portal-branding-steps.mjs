// The site's name, logo, colour, sign-in notice and help desk: part of PortalPagesIT.
import assert from "node:assert/strict";
import { usher } from "./commands.mjs";
import { inThreeWidths, picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Browser} Browser */

const NAME = "Weser <b>Logistics</b> & Sons";
const NOTICE = "For authorised staff only.\n<img src=x onerror=alert(1)>";
const PHONE = "+49 (0)421 555-0100";

// Runs in the page: the least contrast of the accent, as a button and as text on the page and on a card.
function leastContrast() {
  const style = (selector) => getComputedStyle(document.querySelector(selector));
  const luminance = (colour) => colour.match(/\d+/g).map((level) => level / 255)
    .map((level) => level <= 0.04045 ? level / 12.92 : ((level + 0.055) / 1.055) ** 2.4)
    .reduce((sum, level, at) => sum + level * [0.2126, 0.7152, 0.0722][at], 0.05);
  const accent = luminance(style(".primary").backgroundColor);
  return Math.min(...[style(".primary").color, style("body").backgroundColor, style(".card").backgroundColor]
    .map((colour) => Math.max(luminance(colour) / accent, accent / luminance(colour))));
}

/** @type {(page: Page) => Promise<string>} */
async function drawLogo(page) {
  const path = `${process.argv[2]}.png`;
  const paper = await page.context().newPage();
  await paper.setContent("<b style='font: italic 900 80px sans-serif; color: #123'>W/L</b>");
  await paper.locator("b").screenshot({ path, omitBackground: true });
  await paper.close();
  return path;
}

/** @type {(page: Page) => Promise<void>} */
async function signInPage(page) {
  await usher("branding", "update", `--title=${NAME}`, `--logo=${await drawLogo(page)}`, "--color=#ffd400",
    `--sign-in-notice=${NOTICE}`, `--help-desk=${PHONE}`);
  await until("the page has the site's name", async () => {
    await page.evaluate(() => dispatchEvent(new Event("focus")));
    return await page.title() === `Sign in · ${NAME}`;
  });
  await page.locator("#sign-in").getByText(NAME).waitFor();
  assert.equal(await page.locator("#sign-in-notice").innerText(), NOTICE);
  await page.waitForFunction(() => document.querySelector("#sign-in img.site-logo")?.naturalWidth > 100);
  assert.equal(await page.getByRole("link", { name: PHONE }).getAttribute("href"), "tel:+494215550100");
  await inThreeWidths(page, "portal-branded-sign-in");
  await page.emulateMedia({ colorScheme: "dark" });
  assert.equal(await page.locator("#provider").evaluate((link) => getComputedStyle(link).backgroundColor),
    "rgb(255, 212, 0)");
}

/** @type {(page: Page) => Promise<void>} */
async function otherPages(page) {
  await page.getByRole("banner").getByText(NAME).waitFor();
  await page.getByRole("link", { name: "Ledger" }).waitFor();
  await inThreeWidths(page, "portal-branded-tiles");

  await page.route("**/api/launch", (route) => route.fulfill({ status: 409, json: { code: "no_account" } }));
  await page.getByRole("link", { name: "Ledger" }).click();
  await page.locator("#curtain").getByRole("link", { name: PHONE }).waitFor();
  assert.equal(await page.title(), `Not connected · ${NAME}`);
  await picture(page, "portal-branded-error");
}

/** @type {(page: Page, portal: string) => Promise<void>} */
async function coloursAndContacts(page, portal) {
  for (const [colour, helpDesk, href] of [
    ["#ffffff", "help@corp.example", "mailto:help@corp.example"],
    ["#000000", "https://help.corp.example/new", "https://help.corp.example/new"],
    ["#0000ff", "javascript:alert(1)", undefined]
  ]) {
    await page.route("**/api/branding", (route) => route.fulfill({ json: { colour, helpDesk } }));
    await page.goto(`${portal}?problem=account_mismatch`);
    await page.getByRole("alert").getByText(helpDesk).waitFor();
    assert.equal(await page.getByRole("alert").first().evaluate((alert) => alert.querySelector("a")?.href), href);
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      assert.ok(await page.evaluate(leastContrast) >= 4.5, `${colour} is readable in ${colorScheme}`);
    }
  }
}

/** @type {(browser: Browser, portal: string) => Promise<void>} */
export async function branding(browser, portal) {
  const page = await visit(browser, portal);
  await step("one command brands the sign-in page, and all of it is text", () => signInPage(page));
  await step("any colour is readable, and only safe contacts are links", () => coloursAndContacts(page, portal));
  await step("she signs in while the branding gets no answer", async () => {
    await page.route("**/api/branding", () => {});
    await page.goto(portal);
    await signIn(page, "carol", site.password);
    await page.getByRole("link", { name: "Ledger" }).waitFor();
  });
  await step("tiles and errors have the site's name and help desk", async () => {
    await page.unroute("**/api/branding");
    await page.reload();
    await otherPages(page);
  });
  assert.deepEqual(page.faults, []);
  await page.context().close();
}
