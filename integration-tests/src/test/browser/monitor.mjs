// An X server whose pixels can be read at any time, so that a measurement counts only what a user would see.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync } from "node:fs";
import { join } from "node:path";

const [WIDTH, HEIGHT] = [2000, 1300];

export async function startMonitor() {
  const folder = mkdtempSync("/dev/shm/usher-monitor-");
  const server = spawn("Xvfb", ["-displayfd", "1", "-screen", "0", `${WIDTH}x${HEIGHT}x24`, "-fbdir", folder],
    { stdio: ["ignore", "pipe", "ignore"] });
  const [number] = await once(server.stdout, "data");
  const file = openSync(join(folder, "Xvfb_screen0"));
  const header = fstatSync(file).size - 4 * WIDTH * HEIGHT;
  return {
    display: `:${Number(number)}`,
    row(x, y, width) {
      const pixels = Buffer.alloc(4 * width);
      readSync(file, pixels, 0, pixels.length, header + 4 * (y * WIDTH + x));
      return pixels;
    },
    async close() {
      closeSync(file);
      server.kill();
      await once(server, "close");
      rmSync(folder, { recursive: true });
    }
  };
}
