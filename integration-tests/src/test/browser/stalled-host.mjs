// A user types on while the brokers have lost her host: DegradedStories.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { awaitTerminal, inSession, onHost, open, signIn, switchLayout, usher, withPage } from "./installed-site.mjs";

const [portal, user, password, freezer] = process.argv.slice(2);

const TO_BROKERS = "ipproto tcp dport 7400 blackhole";
const sessions = async () =>
  JSON.parse((await usher("session", "list", `--user=${user}`, "--output=json")).stdout).sessions;

let typed = "";

// A numbered line for each second.
async function typeFor(page, seconds) {
  for (const end = Date.now() + seconds * 1_000; Date.now() < end; await pause(1_000)) {
    const line = `${typed.split("\n").length}\n`;
    await page.keyboard.type(line);
    typed += line;
  }
}

async function awaitTyped() {
  const count = typed.split("\n").length - 1;
  await inSession(user, `timeout 60 sh -c 'until grep -qx ${count} notes; do sleep 0.2; done'`);
  assert.equal(await inSession(user, "cat notes"), typed.trim());
}

await withPage(async (page) => {
  const notice = page.getByText("may have stopped responding");
  await signIn(page, portal, user, password);
  await open(page, "terminal");
  await awaitTerminal(page);
  await page.mouse.click(300, 300);
  await page.keyboard.type("tee notes\n");
  await typeFor(page, 1);
  await awaitTyped();
  const [{ name }] = await sessions();
  const connections = [];
  page.on("websocket", (socket) => connections.push(socket.url()));

  await onHost(`ip rule add ${TO_BROKERS}`);
  await Promise.all([typeFor(page, 30), notice.waitFor()]);
  await page.screenshot({ path: "target/pictures/tab-host-cut-off.png" });
  // Another layout needs a new connection, which the host would refuse.
  await switchLayout(page);
  await typeFor(page, 30);
  await switchLayout(page);
  await awaitTyped();
  await onHost(`ip rule delete ${TO_BROKERS}`);
  await notice.waitFor({ state: "hidden" });

  await writeFile(freezer, "1");
  await Promise.all([typeFor(page, 30), notice.waitFor()]);
  await writeFile(freezer, "0");
  await notice.waitFor({ state: "hidden" });
  await typeFor(page, 1);
  await awaitTyped();

  assert.deepEqual(connections, []);
  assert.deepEqual((await sessions()).map((session) => [session.name, session.state]), [[name, "STATE_ACTIVE"]]);
  assert.deepEqual(page.faults, []);
}, { viewport: { width: 1100, height: 700 } });
