// Times the console's pages: scripts/bench --console. Arguments: the address of a broker, and the number of its hosts.
// Each host, host-N in the pool office, has one session of the user u0-host-N.
import assert from "node:assert/strict";
import { newPage, withBrowser } from "./browser.mjs";
import { visit } from "./console-steps.mjs";
import { Site } from "./site.mjs";

const ROUNDS = 5;
const WRITERS = 16;
const MAX_AUDIT_ENTRIES = 10_000;

const site = new Site(process.argv[2]);
const size = Number(process.argv[3]);
const count = (number) => Math.round(number).toLocaleString("en");

// These return what to click, on the page Pools.
const link = (name) => (page) => page.getByRole("link", { name, exact: true });
const search = (text) => async (page) => {
  await page.getByRole("searchbox").fill(text);
  return page.getByRole("button", { name: "Search" });
};

// The name, what to click, the table, its rows, and a text of the page.
const PAGES = [
  ["Overview", link("Overview"), "Pools", 1, `${count(size)} of ${count(size)}`],
  ["Hosts", link("Hosts"), "Hosts", 100, `100 of ${count(size)} hosts`],
  ["a pool", link("office"), "Hosts", 100, `100 of ${count(size)} hosts`],
  ["Sessions", link("Sessions"), "Sessions", 100, `100 of ${count(size)} sessions`],
  ["Users", link("Users"), "Users", 100, "100 users on this page"],
  ["Audit log", link("Audit log"), "Audit log", 50, "Changed host host-"],
  ["search for a user", search(`u0-host-${size - 1}`), "Sessions", 1, "active for"],
  ["search for part of a name", search(`0-host-${size - 1}`), "Similar names", 1, `u0-host-${size - 1}`]
];

async function fillAuditLog() {
  await Promise.all(Array.from({ length: WRITERS }, async (unused, first) => {
    for (let number = first; number < size; number += WRITERS) {
      await site.call("HostService/UpdateHost",
        { host: { name: `hosts/host-${number}`, description: `Rack ${number % 40}` }, updateMask: "description" });
    }
  }));
  const { totalSize } = await site.call("AuditService/ListAuditEntries", { pageSize: 1 });
  assert.ok(totalSize >= Math.min(size, MAX_AUDIT_ENTRIES), `the audit log has only ${totalSize} entries`);
}

async function countUsers(pageToken = "") {
  const { users, nextPageToken } = await site.call("UserService/ListUsers", { pageSize: 1000, pageToken });
  return users.length + (nextPageToken ? await countUsers(nextPageToken) : 0);
}

// Runs in the browser, so that the time includes nothing of Playwright's. Ends after the first frame of the new page.
async function clickAndAwaitFrame(control, table) {
  const page = document.getElementById("page");
  const start = performance.now();
  await new Promise((resolve) => {
    new MutationObserver((changes, observer) => {
      if (!page.ariaBusy) {
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(resolve));
      }
    }).observe(page, { attributeFilter: ["aria-busy"] });
    control.click();
  });
  const elapsed = performance.now() - start;
  const rows = page.querySelectorAll(`table[aria-label="${table}"] tbody tr`).length;
  return { elapsed, rows, text: page.textContent };
}

async function measure(page, devTools, [name, find, table, rows, text]) {
  const threadTime = async () =>
    1000 * (await devTools.send("Performance.getMetrics")).metrics.find((one) => one.name === "ThreadTime").value;
  await visit(page, "Pools");
  const control = await (await find(page)).elementHandle();
  const before = await threadTime();
  const shown = await control.evaluate(clickAndAwaitFrame, table);
  const mainThread = await threadTime() - before;
  assert.equal(shown.rows, rows, `${name} has ${shown.rows} rows instead of ${rows}: ${shown.text}`);
  assert.ok(shown.text.includes(text), `${name} lacks "${text}": ${shown.text}`);
  return { name, elapsed: shown.elapsed, mainThread };
}

function spread(values) {
  const sorted = values.toSorted((one, other) => one - other).map(count);
  return `${sorted[sorted.length >> 1]} (${sorted[0]}-${sorted.at(-1)})`;
}

function report(samples) {
  console.log(`${count(size)} hosts, sessions and users; median and range of ${ROUNDS} rounds after the first\n`);
  console.log("| page | rows shown | first visit, ms | click to rows, ms | main thread, ms |");
  console.log("| --- | --- | --- | --- | --- |");
  for (const [name, , , rows] of PAGES) {
    const [first, ...others] = samples.filter((sample) => sample.name === name);
    const figures = ["elapsed", "mainThread"].map((figure) => spread(others.map((sample) => sample[figure])));
    console.log(`| ${[name, rows, count(first.elapsed), ...figures].join(" | ")} |`);
  }
}

await fillAuditLog();
assert.equal(await countUsers(), size);
await withBrowser(async (browser) => {
  const page = await newPage(browser, { reducedMotion: "no-preference" });
  await page.goto(`${site.address}#view=pools`);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Performance.enable");
  const samples = [];
  for (let round = 0; round <= ROUNDS; round++) {
    for (const measured of PAGES) {
      samples.push(await measure(page, devTools, measured));
    }
  }
  assert.deepEqual(page.faults, []);
  report(samples);
});
