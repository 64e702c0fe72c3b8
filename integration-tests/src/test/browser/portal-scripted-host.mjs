// A tab and a host that behaves as Microsoft's specifications say: ScriptedHostIT.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { withBrowser } from "./browser.mjs";
import { usher, usherText } from "./commands.mjs";
import { picture, signIn, site, step, until, visit } from "./portal-steps.mjs";
import { ScriptedHost, allowHangUp } from "./scripted-host/host.mjs";
import * as packets from "./scripted-host/packets.mjs";
import { Spooler } from "./scripted-host/spooler.mjs";

const CLIENT_ADDRESS = "127.0.0.57";
const TILE = { top: 0, width: 61, height: 40 };
const CODECS = Object.entries(packets.CODECS);
const colourAt = (x, y) => [x, 5 * y, x % 2 * 200];

const host = new ScriptedHost();
const sessions = async () => (await usher("session", "list")).sessions;
const seatIsFree = () => until("the seat is free", async () => (await sessions()).length === 0);
const sessionIs = (state) =>
  until(`the session is ${state}`, async () => (await sessions()).find((each) => each.state === `STATE_${state}`));

// Gives the browser another address than the one that its RDP client claims. Resolves with the portal's URL.
async function forwardToPortal() {
  const server = createServer({ noDelay: true }, (browser) => {
    const gateway = connect({ host: "127.0.0.1", port: site.port, localAddress: CLIENT_ADDRESS, noDelay: true });
    browser.on("error", allowHangUp).unref().pipe(gateway.on("error", allowHangUp).unref()).pipe(browser);
  });
  await once(server.unref().listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${server.address().port}/`;
}

async function publish(port) {
  await usherText("pool", "create", "windows");
  await usherText("host", "add", `127.0.0.1:${port}`, "--agentless", "--id=win1", "--pool=windows");
  await usherText("resource", "create", "windows", "--pool=windows");
}

async function connectAgain(page) {
  await page.locator("#action").click();
  return host.nextLogon();
}

async function showScreen(page, connection, ...notifications) {
  connection.send(packets.validClient());
  assert.equal(await connection.activate(), 4, "unacknowledged frames");
  const tiles = CODECS.map(([, codec], index) =>
    packets.bitmapUpdate({ ...TILE, left: index * TILE.width }, codec, colourAt));
  // From right to left, so that padding would cover the neighbour.
  connection.send(packets.errorInfo(0), ...notifications, ...tiles.reverse());
  await page.locator("#curtain").waitFor({ state: "hidden" });
  await sessionIs("ACTIVE");
  return connection;
}

const logOn = async (page) => showScreen(page, await connectAgain(page), packets.logonNotification());

// The page shows its button only when it has stopped trying.
async function assertEnd(page, sentence) {
  await until("the page gives up or tries again", () => host.unanswered.length || page.locator("#action").isVisible());
  assert.equal(host.unanswered.length, 0, "further attempts");
  assert.match(await page.locator("#detail").innerText(), sentence);
}

async function assertStraight(page) {
  const read = (left) => page.evaluate(({ left, top, width, height }) => {
    const context = new OffscreenCanvas(width, height).getContext("2d");
    context.drawImage(document.querySelector("iron-remote-desktop").shadowRoot.querySelector("canvas"), -left, -top);
    return [...context.getImageData(0, 0, width, height).data];
  }, { ...TILE, left });
  await until("the last bitmap is drawn", async () => (await read(0)).some((value, at) => at % 4 === 1 && value));
  for (const [index, [name]] of CODECS.entries()) {
    const left = index * TILE.width;
    const expected = Array.from({ length: TILE.width * TILE.height }, (pixel, at) =>
      [...colourAt(left + at % TILE.width, Math.floor(at / TILE.width)), 0xff]).flat();
    assert.equal((await read(left)).filter((value, at) => value !== expected[at]).length, 0, `wrong in ${name}`);
  }
}

async function firstLogon(page) {
  await page.getByRole("link", { name: "windows" }).click();
  const connection = await host.nextLogon();
  await step("the host learns the user's address and time zone, and may play sound", () => {
    const timeZone = { bias: 300, name: "America/New_York" };
    assert.deepEqual(connection.clientInfo,
      { user: "vera", family: 2, address: CLIENT_ADDRESS, timeZone, forbidsSound: false });
  });
  await step("bitmaps that are wider than their rectangles are straight", async () => {
    await showScreen(page, connection, packets.logonNotification());
    await assertStraight(page);
  });
  await step("the limit of frames outlasts a reactivation", async () => {
    connection.send(packets.deactivateAll());
    assert.equal(await connection.activate(), 4);
  });
  await step("a log-off frees the seat", async () => {
    connection.end(packets.deactivateAll(), packets.errorInfo(12));
    await assertEnd(page, /You have been logged off/);
    await seatIsFree();
  });
}

async function refusals(page) {
  const { deactivateAll, errorInfo, noLicenceServer, redirection, validClient } = packets;
  await step("a user who is refused after a first screen takes no seat", async () => {
    (await showScreen(page, await connectAgain(page))).end(errorInfo(9));
    await assertEnd(page, /isn’t allowed to sign in/);
    await seatIsFree();
  });
  for (const [name, last, sentence] of [
    ["has no licence server", [noLicenceServer()], /Remote Desktop licence/],
    ["redirects", [validClient(), redirection("127.0.0.2")], /to another computer/],
    ["needs the graphics pipeline", [validClient(), deactivateAll()], /Use a Remote Desktop client/]
  ]) {
    await step(`a host that ${name} gets one attempt`, async () => {
      (await connectAgain(page)).end(...last);
      await assertEnd(page, sentence);
      await picture(page, `host-${name.replaceAll(" ", "-")}`);
      await seatIsFree();
    });
  }
}

async function printing(page) {
  const pdf = Buffer.from(`%PDF-1.7\n${Array.from({ length: 20_000 }, (line, number) => `%${number}\n`).join("")}`);
  await step("a print job arrives as a PDF while uploads are blocked, and one that is cut off fails", async () => {
    await usherText("resource", "update", "windows", "--block-transfer=files-to-host");
    await page.reload();
    const connection = await showScreen(page, await host.nextLogon(), packets.logonNotification());
    const spooler = new Spooler(connection);
    assert.equal(await spooler.install(), "Microsoft Print to PDF");
    await (await spooler.spool(pdf))();
    const [download] = await Promise.all([
      page.waitForEvent("download"), page.locator("#messages").getByRole("button", { name: "Download" }).click()
    ]);
    assert.ok(pdf.equals(await readFile(await download.path())));
    await spooler.spool(pdf.subarray(0, 100));
    connection.end(packets.errorInfo(11));
    await assertEnd(page, /You were disconnected\./);
    await picture(page, "host-print-job-cut-off");
    await page.locator(".message", { hasText: "Printing failed" }).getByRole("button").click();
  });
  await step("the host gets no printer if downloads are blocked", async () => {
    await usherText("resource", "update", "windows", "--block-transfer=files-from-host", "--yes");
    const connection = await logOn(page);
    assert.equal(await new Spooler(connection).install(), undefined);
    connection.end(packets.errorInfo(1));
    await assertEnd(page, /You were disconnected\./);
  });
}

async function disconnections(page) {
  const { name } = await sessionIs("DISCONNECTED");
  for (const [what, end, sentence] of [
    ["a takeover", async () => (await logOn(page)).end(packets.errorInfo(5)), /on another device/],
    ["the host's idle limit", async () => (await logOn(page)).end(packets.errorInfo(3)), /you were inactive/],
    ["a refused reconnect", async () => (await connectAgain(page)).end(packets.errorInfo(0x101)), /licence/],
    ["a packet that stops the client", async () => (await logOn(page)).send(packets.undefinedPdu()), /can’t process/]
  ]) {
    await step(`${what} is explained, and the session stays`, async () => {
      await end();
      await assertEnd(page, sentence);
      assert.equal((await sessionIs("DISCONNECTED")).name, name);
    });
  }
  await step("a log-off by the host's administrator frees the seat", async () => {
    (await logOn(page)).end(packets.errorInfo(2));
    await assertEnd(page, /by an administrator/);
    await seatIsFree();
  });
}

await publish(await host.listen({ cert: await readFile(site.certificate), key: await readFile(site.key) }));
await withBrowser(async (browser) => {
  await until("the host is up", async () => (await usher("host", "get", "win1")).host.state === "STATE_UP");
  const viewport = { width: 800, height: 600 };
  const page = await visit(browser, await forwardToPortal(), { timezoneId: "America/New_York", viewport });
  const logged = [];
  page.on("console", (message) => logged.push(message.text()));
  try {
    await signIn(page, "vera", site.password);
    await firstLogon(page);
    await refusals(page);
    await printing(page);
    await disconnections(page);
    assert.deepEqual(page.faults, []);
  } catch (error) {
    console.log(await page.locator("body").innerText(), logged, page.faults);
    throw error;
  }
}).finally(() => host.close());
