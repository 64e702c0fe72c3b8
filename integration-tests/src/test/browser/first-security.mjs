// The defenses of a new site, with real PAM and a real desktop: SiteSecurityStories.
import assert from "node:assert/strict";
import { awaitScreen, awaitTerminal, enterCode, open, signIn, usher, withPage } from "./installed-site.mjs";
import { changePassword } from "./new-password-steps.mjs";

const [story, portal, otherPortal, user, password] = process.argv.slice(2);

async function wrongPasswordsCountAcrossPortals(page) {
  for (const address of [portal, otherPortal, portal, otherPortal, portal]) {
    await signIn(page, address, user, "not the password");
    await page.getByText("Incorrect user name or password.").waitFor();
  }
  await signIn(page, otherPortal, user, password);
  await page.getByText("Too many sign-in attempts.").waitFor();
}

function statusOf(page, route, request) {
  return page.evaluate(async ([url, body]) =>
    (await fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body })).status,
  [`api/${route}`, JSON.stringify(request)]);
}

// The user's password has expired.
async function onlyACodeLeadsToTheDesktop(page) {
  await page.goto(portal);
  assert.equal(await statusOf(page, "sign-in", { user, password, newPassword: "chosen by a thief" }), 401);
  await page.context().clearCookies();
  await signIn(page, portal, user, password);
  await page.getByRole("button", { name: "Use an authenticator app" }).click();
  await page.locator("#qr").waitFor();
  assert.equal(await statusOf(page, "launch", { resource: "terminal" }), 401);
  const secret = (await page.locator("#secret").innerText()).replaceAll(" ", "");
  await enterCode(page, secret);
  await changePassword(page, "chosen after the code", "You must choose a longer password");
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
