// Text from an input method on a real desktop: part of PortalStories.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { compose } from "./input-method.mjs";
import { screensOf } from "./lab-hosts.mjs";
import { run, type } from "./portal-desktop-steps.mjs";
import { picture, site, step, until } from "./portal-steps.mjs";

// Returns what an action has entered into a text field on alice's desktop.
export async function entered(page, action) {
  const [screen] = await screensOf(site.users.alice);
  await page.mouse.click(300, 260);
  await type(page, "LC_ALL=C.UTF-8 gxmessage -entry -buttons '' text > entry\n");
  await screen.awaitInFront(await screen.awaitWindow(/gxmessage/));
  await action();
  await page.keyboard.press("Enter");
  await screen.awaitNoWindow(/gxmessage/);
  const file = join(site.homes[0], "alice", "entry");
  return (await until("the field's text is saved", () => readFileSync(file, "utf8"))).trim();
}

export async function closeNotice(page, words) {
  await page.locator(".message", { hasText: words }).getByRole("button", { name: "Close" }).click();
}

export function composeBetweenKeys(page, copied) {
  return step("composed text arrives in order with keys, and the clipboard keeps what she had copied", async () => {
    assert.equal(await entered(page, async () => {
      await type(page, "a");
      await compose(page, "日本", () => picture(page, "portal-composing"));
      await type(page, "b");
      await page.keyboard.down("Shift");
      await compose(page, "한");
      await compose(page, "글");
      await page.keyboard.press("C");
      await page.keyboard.up("Shift");
    }), "a日本b한글C");
    assert.equal(await run(page, "alice", "echo $(xclip -o -sel c)"), copied);
  });
}

export function composeInTerminal(page) {
  return step("a terminal ignores Ctrl+V: the page says so, and withholds the Enter that follows", async () => {
    await page.mouse.click(300, 260);
    await type(page, "touch partial");
    await compose(page, "日本");
    await type(page, "x\n");
    await closeNotice(page, "didn’t take your text");
    await page.mouse.click(300, 260);
    // The terminal takes the key after Ctrl+V literally, and Ctrl+U clears its line.
    await type(page, "x");
    await page.keyboard.press("Control+u");
    assert.equal(await run(page, "alice", "echo partial* $(xclip -o -sel c)"), "partial* 日本");
  });
}
