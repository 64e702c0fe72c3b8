// Times an upload and a download through the session helper: part of portal-speed.mjs.
import { randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { site, until } from "./portal-steps.mjs";

const NAME = "sample.bin";
const TIMEOUT = 300_000;

async function click(page, selector, text = "") {
  await until(`there is ${selector} ${text}`, () => page.evaluate((query, start) => {
    const found = [...document.querySelectorAll(query)].find((one) => one.textContent.trim().startsWith(start));
    found?.click();
    return found !== undefined;
  }, selector, text));
}

// From now until the file is there under its name, with keys once the transfer has reached its speed.
async function time(direction, file, megabytes, timeKeys) {
  const start = performance.now();
  const keys = pause(500).then(timeKeys);
  while (!existsSync(file)) {
    if (performance.now() - start > TIMEOUT) {
      throw new Error(`the ${direction} has not ended`);
    }
    await pause(10);
  }
  const rate = megabytes / (performance.now() - start) * 1_000;
  return { [`${direction}, MB/s`]: rate, [`key to picture during the ${direction}, ms`]: await keys };
}

export async function timeTransfers(page, megabytes, timeKeys) {
  const folder = mkdtempSync(join(tmpdir(), "usher-transfer-"));
  const [local, remote] = [join(folder, NAME), join(site.homes[0], "alice", "Uploads", NAME)];
  try {
    writeFileSync(local, randomBytes(megabytes * 1e6));
    await until("the helper is there", () => page.evaluate(() => !document.querySelector("#pick-file").hidden));
    const { result } = await page.send("Runtime.evaluate", { expression: "document.querySelector('#picker')" });
    await page.send("DOM.setFileInputFiles", { objectId: result.objectId, files: [local] });
    const upload = await time("upload", remote, megabytes, timeKeys);

    rmSync(local);
    await page.send("Page.setDownloadBehavior", { behavior: "allow", downloadPath: folder });
    await click(page, "#pick-file");
    await click(page, "#file-picker li button", "Uploads");
    await click(page, "#file-picker li button", NAME);
    await page.evaluate(() => document.querySelector("iron-remote-desktop").focus());
    return { ...upload, ...await time("download", local, megabytes, timeKeys) };
  } finally {
    [folder, remote].forEach((path) => rmSync(path, { recursive: true, force: true }));
  }
}
