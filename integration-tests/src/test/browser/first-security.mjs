// The defenses of a new site, with real PAM and a real desktop: SiteSecurityStories.
import assert from "node:assert/strict";
import { awaitScreen, awaitTerminal, open, run, signIn, usher, withPage } from "./installed-site.mjs";

const [story, portal, otherPortal, user, password] = process.argv.slice(2);

async function wrongPasswordsCountAcrossPortals(page) {
  for (const address of [portal, otherPortal, portal, otherPortal, portal]) {
    await signIn(page, address, user, "not the password");
    await page.getByText("Incorrect user name or password.").waitFor();
  }
  await signIn(page, otherPortal, user, password);
  await page.getByText("Too many sign-in attempts.").waitFor();
}

async function onlyACodeLeadsToTheDesktop(page) {
  await signIn(page, portal, user, password);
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
  await open(page, "terminal");
  await awaitTerminal(page);
}

async function theDesktopOutlivesTheCa(page) {
  const sockets = [];
  page.on("websocket", (socket) => sockets.push(socket));
  await signIn(page, portal, user, password);
  await open(page, "terminal");
  await awaitTerminal(page);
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

await withPage({ wrongPasswordsCountAcrossPortals, onlyACodeLeadsToTheDesktop, theDesktopOutlivesTheCa }[story]);
