// Works on a real desktop in a tab. The desktops of the lab begin with a terminal.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { site, until } from "./portal-steps.mjs";

// Runs in the page: how many colours a part of the desktop has.
function colours([x, y, width, height]) {
  const canvas = document.querySelector("iron-remote-desktop")?.shadowRoot.querySelector("canvas");
  if (!canvas || !document.querySelector("#curtain").hidden) {
    return 0;
  }
  return new Set(new Uint32Array(canvas.getContext("2d").getImageData(x, y, width, height).data.buffer)).size;
}

// Letters in the terminal have many shades; neither the background nor the logon window of xrdp has any there.
export async function awaitTerminal(page) {
  await until("the terminal is on the screen", async () => await page.evaluate(colours, [70, 90, 150, 60]) > 12);
}

export function desktopSize(page) {
  return page.locator("canvas").evaluate(({ width, height }) => `${width}x${height}`);
}

// Types a command into the terminal, and returns what it printed, by way of a file in the user's home.
export async function run(page, user, command, terminal = [300, 260]) {
  const files = site.homes.map((home) => join(home, user, "1"));
  files.forEach((file) => rmSync(file, { force: true }));
  await page.mouse.click(...terminal);
  await type(page, `${command} > 1\n`);
  const read = () => files.filter(existsSync).map((file) => readFileSync(file, "utf8")).join("");
  return (await until("the terminal has written its answer", () => read().endsWith("\n") && read())).trim();
}

// Browsers send the places of keys, here those of a US keyboard, so Shift has to be pressed as by a hand.
export async function type(page, line) {
  for (const letter of line) {
    await page.keyboard.press(/[A-Z~!@#$%^&*()_+{}|:"<>?]/.test(letter) ? `Shift+${letter}` : letter);
  }
}
