// What the scripts for a GNOME host have in common.
import assert from "node:assert/strict";
import { inSession, open, signIn } from "./installed-site.mjs";

export const [portal, user, password, argument] = process.argv.slice(2);
export const shell = (line) => inSession(user, line);
export const until = (condition) => shell(`timeout 60 sh -c 'until ${condition}; do sleep 0.2; done'`);

export async function openDesktop(page) {
  await signIn(page, portal, user, password);
  await open(page, "GNOME");
}

// Only this terminal is then in the folder "kept".
export async function openTerminal(page) {
  await shell("timeout 100 sh /opt/open-terminal");
  await typeUntil(page, `cd /home/${user}/kept; touch before`, "before");
}

// Repeats keys, because they are lost until their window has the focus.
export async function pressUntil(page, keys, condition) {
  const deadline = Date.now() + 120_000;
  while (await shell(`timeout 1 sh -c 'until ${condition}; do sleep 0.1; done' || echo missing`)) {
    assert.ok(Date.now() < deadline, `${keys.join(" ")} does not lead to '${condition}'`);
    for (const key of keys) {
      await page.keyboard.press(key);
    }
  }
}

// The same for a command that creates a file in the terminal's folder.
export const typeUntil = (page, command, file) => pressUntil(page, [...command, "Enter"], `test -e kept/${file}`);
