// Looks at the real processes and windows on the hosts of the lab.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { openSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { site, until } from "./portal-steps.mjs";

// Returns what a command printed. With "otherwise", that is the result of a command that fails.
export async function output([program, ...words], otherwise) {
  try {
    return (await promisify(execFile)(program, words, { timeout: 60_000, maxBuffer: 64 << 20 })).stdout.trim();
  } catch (error) {
    if (otherwise === undefined) {
      throw error;
    }
    return otherwise;
  }
}

// Starts a program that ends with its machine of the lab at the latest.
export function start([program, ...words], log) {
  const file = openSync(log, "a");
  const child = spawn(program, words, { stdio: ["ignore", file, file] });
  child.unref();
  return child;
}

// The processes of this name that an account has on a host, without those that have exited.
export async function processes(host, account, name) {
  const lines = (await output([...host.enter, "ps", "-e", "-o", "user:32=,stat=,pid=,comm=,args="])).split("\n");
  return lines.map((line) => line.trim().split(/ +/))
    .filter(([owner, state, , command]) => owner === account && !state.startsWith("Z") && command === name)
    .map(([, , pid, , ...words]) => ({ pid, words }));
}

export async function restartAgent(host) {
  const [agent] = await processes(host, "root", "java");
  await output([...host.enter, "kill", agent.pid]);
  await until("the agent has ended", async () => (await processes(host, "root", "java")).length === 0);
  start([...host.enter, ...host.agent], join(host.logs, "agent.out"));
}

// The X servers of a user on all hosts. One that the kernel is still loading has its name, but no arguments yet.
export async function screensOf(user) {
  const found = await Promise.all(site.hosts.map(async (host) => (await processes(host, user.name, "Xorg"))
    .map(({ pid, words }) => ({ pid, display: words.find((word) => /^:\d+$/.test(word)) }))
    .filter(({ display }) => display)
    .map(({ pid, display }) => new Screen(host, user, pid, display))));
  return found.flat();
}

// One X server, examined as its user.
class Screen {
  constructor(host, user, pid, display) {
    this.host = host;
    this.user = user;
    this.id = `${host.name} ${pid}`;
    this.asUser = [...host.enter, "setpriv", `--reuid=${user.id}`, `--regid=${user.id}`, "--clear-groups",
      "--reset-env", "env", `DISPLAY=${display}`, "LC_ALL=C.UTF-8"];
  }

  run(...words) {
    return output([...this.asUser, ...words]);
  }

  // For questions that have no answer while a window manager starts or a window closes.
  ask(...words) {
    return output([...this.asUser, ...words], "");
  }

  async pids(name) {
    return (await processes(this.host, this.user.name, name)).map(({ pid }) => pid);
  }

  async size() {
    const [width, height] = (await this.ask("xdotool", "getdisplaygeometry")).split(" ").map(Number);
    return { width, height };
  }

  async windows() {
    const lines = (await this.ask("wmctrl", "-lpGx")).split("\n").filter(Boolean);
    return lines.map((line) => line.split(/ +/)).map(([id, , pid, , , width, height, kind, , ...title]) => (
      { id: Number(id), pid, width: Number(width), height: Number(height), kind, title: title.join(" ") }));
  }

  // The windows whose class or title matches.
  async matching(pattern) {
    return (await this.windows()).filter(({ kind, title }) => pattern.test(`${kind} ${title}`));
  }

  awaitWindow(pattern) {
    return until(`${this.user.name} has a window ${pattern}`, async () => (await this.matching(pattern))[0]);
  }

  awaitNoWindow(pattern) {
    return until(`${this.user.name} has no window ${pattern}`, async () => (await this.matching(pattern)).length === 0);
  }

  // Waits until a window has the keyboard and is the topmost one but for the task bar.
  awaitInFront(window) {
    return until(`"${window.title}" of ${this.user.name} is in front`, async () => {
      const bars = (await this.matching(/tint2/)).map(({ id }) => id);
      const ids = (await this.ask("xprop", "-root", "_NET_ACTIVE_WINDOW", "_NET_CLIENT_LIST_STACKING"))
        .match(/0x[0-9a-f]+/g)?.map(Number).filter((id) => !bars.includes(id)) ?? [];
      return ids[0] === window.id && ids.at(-1) === window.id;
    });
  }

  async isMaximized(window) {
    const state = await this.run("xprop", "-id", `${window.id}`, "_NET_WM_STATE");
    return state.includes("MAXIMIZED_VERT") && state.includes("MAXIMIZED_HORZ");
  }

  // As its close button does.
  close(window) {
    return this.run("wmctrl", "-i", "-c", `${window.id}`);
  }

  selectedText() {
    return this.ask("xclip", "-o", "-selection", "primary");
  }

  // The environment of one of the user's processes, as arguments of env.
  async environmentOf(pid) {
    return (await this.run("cat", `/proc/${pid}/environ`)).split("\0").filter(Boolean);
  }

  // Runs an action, and returns when it began and when the window manager next listed one more window.
  async timeNextWindow(action) {
    // The display's next event ends xprop once its output is closed.
    const [program, ...words] = [...this.asUser, "xprop", "-root", "-spy", "_NET_CLIENT_LIST"];
    const spy = spawn(program, words, { stdio: ["ignore", "pipe", "inherit"] });
    const lines = createInterface(spy.stdout);
    const count = (line) => line.split("0x").length;
    const before = count((await once(lines, "line"))[0]);
    let appeared;
    lines.on("line", (line) => {
      appeared ??= count(line) > before ? performance.now() : undefined;
    });
    const begun = performance.now();
    await action();
    await until("a window has appeared", () => appeared);
    spy.stdout.destroy();
    spy.unref();
    return { begun, appeared };
  }
}
