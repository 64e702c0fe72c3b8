// The agent of h1 stalls under a desktop, and continues: BrokenHostStories.
import assert from "node:assert/strict";
import { usher } from "./commands.mjs";
import { output, processes } from "./lab-hosts.mjs";
import { awaitTerminal, run } from "./portal-desktop-steps.mjs";
import { change, inChromium, play } from "./portal-lab.mjs";
import { picture, signIn, site, step, until, visit } from "./portal-steps.mjs";

const [h1] = site.hosts;
const states = async () => (await usher("session", "list", "--user=alice")).sessions.map(({ state }) => state);
const shellOf = (page) => awaitTerminal(page).then(() => run(page, "alice", "echo $(hostname) $$"));
const tile = (page, note) => page.getByRole("listitem").filter({ hasText: note }).getByRole("link");
const newSession = (page) => page.getByRole("button", { name: "Start a new session" });

async function signal(name) {
  await output([...h1.enter, "kill", `-${name}`, (await processes(h1, "root", "java"))[0].pid]);
}

async function lostHost(browser) {
  const page = await visit(browser, site.portal);
  await signIn(page, "alice", site.passwords.alice);
  await page.getByRole("link", { name: "Office desktop" }).click();
  const first = await shellOf(page);
  await change("host enable h2", "host drain h2");
  await step("the page keeps its connection, and after a reload waits for the host", async () => {
    await signal("STOP");
    await page.getByText(/may have stopped responding.*leaves “.Office desktop.” behind/).waitFor();
    await page.reload();
    await page.getByText("This page reconnects as soon as it is back.").waitFor();
    await picture(page, "waiting-for-host");
    await signal("CONT");
    assert.equal(await shellOf(page), first);
    assert.equal((await states()).length, 1);
  });
  await step("one click starts a desktop on the other host", async () => {
    await signal("STOP");
    await newSession(page).click();
    await page.locator("#curtain").waitFor();
    assert.match(await shellOf(page), /^h2 /);
  });
  await step("so does a click on the waiting page, which the tile of the lost session leads to", async () => {
    await page.goto(site.portal);
    await tile(page, "Not responding").click();
    await newSession(page).click();
    assert.match(await shellOf(page), /^h2 /);
  });
  await step("the first desktop returns with its host", async () => {
    await signal("CONT");
    await until("the host has reported it", async () => !(await states()).includes("STATE_LOST"));
    await page.goto(site.portal);
    await tile(page, "Earlier session").waitFor();
    await picture(page, "earlier-session");
    await tile(page, "Earlier session").click();
    assert.equal(await shellOf(page), first);
  });
}

await play({ lostHost: inChromium(lostHost) });
