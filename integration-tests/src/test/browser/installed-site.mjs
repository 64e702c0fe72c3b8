// What the scripts that InstalledSite starts have in common: its portal, its host and its command line.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { newPage, withBrowser } from "./browser.mjs";

export const run = promisify(execFile);

export const usher = (...words) => run(process.env.LAB_USHER, [...words, "--timeout=60s"]);

// Runs a shell line as root on the host, and returns its output. Further words are $1, $2 and so on.
export async function onHost(line, ...words) {
  const [program, ...prefix] = process.env.LAB_HOST_SHELL.split(" ");
  return (await run(program, [...prefix, line, "bash", ...words], { maxBuffer: 64 << 20 })).stdout.trim();
}

// The same in a user's session, once that has a panel or task bar.
export const inSession = (user, line) => onHost('bash -e in-session "$@"', user, line);

// A page with cookies of its own.
export async function labPage(browser, options = {}) {
  const page = await newPage(browser, { ignoreHTTPSErrors: true, ...options });
  page.setDefaultTimeout(120_000);
  return page;
}

// Runs a story with a page and its browser. After a failure it keeps the text and picture of every page.
export function withPage(story, options = {}) {
  return withBrowser(async (browser) => {
    const page = await labPage(browser, options);
    try {
      await story(page, browser);
    } catch (error) {
      await keepEvidence(browser, error).catch(console.error);
      throw error;
    }
  }, ["--no-proxy-server"]);
}

// The summary of a test run shows only the first lines, so the error comes first and each page takes one line.
export async function keepEvidence(browser, error) {
  console.log(error.stack);
  for (const [number, page] of browser.contexts().flatMap((context) => context.pages()).entries()) {
    console.log(`page ${number}:`, (await page.locator("body").innerText()).replace(/\s*\n\s*/g, " | "), page.faults);
    await page.screenshot({ path: `${process.env.LAB_LOG}.${number}.png` });
  }
}

export async function signIn(page, portal, user, password) {
  await page.goto(portal);
  await page.getByLabel("User name").fill(user);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
}

// Signs in to the console as the administrator.
export async function openConsole(page, portal) {
  await page.goto(JSON.parse((await usher("console", `--url=${portal}`, "--output=json")).stdout).link);
}

// Enrolls an authenticator app after the password, and returns its secret.
export async function enrollApp(page) {
  await page.getByRole("button", { name: "Use an authenticator app" }).click();
  await page.locator("#qr").waitFor();
  const secret = (await page.locator("#secret").innerText()).replaceAll(" ", "");
  await enterCode(page, secret);
  return secret;
}

export async function enterCode(page, secret, when = "now") {
  const field = page.getByLabel("Six-digit code");
  await field.waitFor();
  await field.fill((await run("oathtool", ["--totp", "--base32", `--now=${when}`, secret])).stdout.trim());
  await page.keyboard.press("Enter");
}

export async function open(page, title) {
  await page.getByRole("link", { name: title, exact: true }).click();
  await awaitScreen(page);
}

export async function awaitScreen(page) {
  await page.locator("canvas").waitFor();
  await page.locator("#curtain").waitFor({ state: "hidden" });
}

// Makes the page connect again, with a keyboard layout that has the same letters. A second call undoes it.
export async function switchLayout(page) {
  const choice = page.locator("#keyboard");
  await choice.selectOption(await choice.inputValue() === "en-US" ? "en-GB" : "en-US", { force: true });
}

export const awaitTerminal = (page) => page.waitForFunction(showsMaximizedTerminal, null, { polling: 250 });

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
