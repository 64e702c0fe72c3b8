// The site's address moves while a user signs in or waits: part of PortalPagesIT.
import assert from "node:assert/strict";
import { usher } from "./commands.mjs";
import { movingAddress } from "./moving-address.mjs";
import { signIn, site, step, visit } from "./portal-steps.mjs";

// The first such call of the action is never answered. Resolves when the page has sent it again.
async function moveDuring(page, address, name, action) {
  await page.route(`**/api/${name}`, () => {}, { times: 1 });
  const watching = page.waitForEvent("websocket", (socket) => socket.url().endsWith("/heartbeat"))
    .then((socket) => socket.waitForEvent("framereceived"));
  await Promise.all([watching, page.waitForRequest(`**/api/${name}`), action()]);
  // Sooner than the call's own timeout.
  const repeated = page.waitForRequest(`**/api/${name}`, { timeout: 20_000 });
  address.cut();
  address.move();
  await repeated;
}

export async function moveTheAddress(browser) {
  const address = await movingAddress([site.port]);
  const page = await visit(browser, `http://127.0.0.1:${address.port}/`);
  try {
    await step("the address moves while her password is checked, and she is signed in", async () => {
      await moveDuring(page, address, "sign-in", () => signIn(page, "carol", site.password));
      await page.getByRole("link", { name: "Laboratory" }).waitFor();
    });
    await step("it moves while she waits in the queue, and she keeps her entry", async () => {
      let launches = 0;
      page.on("request", (request) => launches += Number(request.url().endsWith("/api/launch")));
      await moveDuring(page, address, "wait", () => page.getByRole("link", { name: "Laboratory" }).click());
      await page.getByText(/You are number .1. in the queue/).waitFor();
      assert.equal(launches, 1);
      const [entry] = (await usher("queue", "list")).queueEntries;
      await usher("queue", "cancel", "--yes", entry.name.replace("queueEntries/", ""));
      await page.getByText("You were removed from the queue.").waitFor();
    });
    assert.deepEqual(page.faults, []);
  } finally {
    await page.context().close();
    address.close();
  }
}
