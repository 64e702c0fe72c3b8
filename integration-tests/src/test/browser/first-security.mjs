// The defenses of a new site, with real PAM and a real desktop: FirstDesktopIT.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { newPage, withBrowser } from "./browser.mjs";

const [program, portal, otherPortal, alicesPassword, bobsPassword] = process.argv.slice(2);

const run = promisify(execFile);
const usher = (...words) => run(program, [...words, "--timeout=60s"]);

async function signIn(page, address, user, password) {
  await page.goto(address);
  await page.getByLabel("User name").fill(user);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
}

async function wrongPasswordsCountAcrossPortals(page) {
  for (const address of [portal, otherPortal, portal, otherPortal, portal]) {
    await signIn(page, address, "bob", "not his password");
    await page.getByText("Incorrect user name or password.").waitFor();
  }
  await signIn(page, otherPortal, "bob", bobsPassword);
  await page.getByText("Too many sign-in attempts.").waitFor();
}

async function onlyACodeLeadsToTheDesktop(page) {
  await usher("security", "update", "--second-factor=required");
  await signIn(page, portal, "alice", alicesPassword);
  await page.getByRole("button", { name: "Use an authenticator app" }).click();
  await page.locator("#qr").waitFor();
  const launch = await page.evaluate(async () => (await fetch("api/launch", {
    method: "POST", headers: { "content-type": "application/json" }, body: '{"resource":"terminal"}'
  })).status);
  assert.equal(launch, 401);
  const secret = (await page.locator("#secret").innerText()).replaceAll(" ", "");
  const { stdout: code } = await run("oathtool", ["--totp", "--base32", secret]);
  await page.getByLabel("Six-digit code").fill(code.trim());
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: /^terminal/ }).first().click();
  await awaitScreen(page);
}

async function awaitScreen(page) {
  await page.locator("canvas").waitFor();
  await page.locator("#curtain").waitFor({ state: "hidden" });
}

async function theDesktopOutlivesTheCa(page, sockets) {
  const before = [...sockets];
  assert.match((await usher("ca", "rotate", "--yes")).stderr, /The rotation is done/);
  // Typing changes the picture, and only the host can do that.
  const socket = before.at(-1);
  const picture = socket.waitForEvent("framereceived", ({ payload }) => typeof payload !== "string");
  await page.mouse.click(300, 300);
  await page.keyboard.type("true\n");
  await picture;
  assert.deepEqual(sockets, before, "the tab has not reconnected");

  await page.reload();
  await awaitScreen(page);
}

await withBrowser(async (browser) => {
  const page = await newPage(browser, { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(120_000);
  const sockets = [];
  page.on("websocket", (socket) => sockets.push(socket));
  try {
    await wrongPasswordsCountAcrossPortals(page);
    await onlyACodeLeadsToTheDesktop(page);
    await theDesktopOutlivesTheCa(page, sockets);
  } catch (error) {
    console.log(await page.locator("body").innerText());
    throw error;
  }
  await usher("security", "update", "--second-factor=off");
}, ["--no-proxy-server"]);
