// What each session of a host uses now, and the jobs that users have left running. See dialog.js.
import { link } from "./address.js";
import { Failure, ask } from "./api.js";
import { may } from "./caller.js";
import { offer, offers } from "./dialog.js";
import { bdi, card, element, remark, table } from "./dom.js";
import { userLink } from "./user-link.js";
import { bytes, count, id, isolated, percent } from "./words.js";

/**
 * @typedef {{ user: string, kind: string, session: string, cpuPermille: number, memoryBytes: number,
 *   processCount: number, programs: string[] }} Entry
 */
/** @typedef {{ usage: { entries: Entry[] }, problem: string }} Usage */

const TITLE = "CPU and memory by user";
// The rest of the page waits for the agent.
const TIMEOUT = 3000;

/** @type {import("./report-rows.js").Column<Entry>[]} */
const COLUMNS = [
  { head: "User", cell: ({ user }) => userLink(user) },
  { head: "Session", cell: session },
  { head: "CPU", cell: ({ cpuPermille }) => percent(cpuPermille / 1000) },
  { head: "Memory", cell: ({ memoryBytes }) => memory(memoryBytes) },
  { head: "Processes", kind: "wide", cell: ({ processCount }) => count(processCount) },
  { head: "Largest programs", cell: ({ programs }) => bdi(programs.join(", ") || "–") }
];

/**
 * @param {{ name: string, state: string, agentlessAddress: string }} host
 * @returns {Promise<Usage | null>}
 */
export async function readHostUsage({ name, state, agentlessAddress }) {
  if (state !== "STATE_UP" || agentlessAddress || !may("HostHealthService/GetHostUsage")) {
    return null;
  }
  try {
    return await ask("HostHealthService/GetHostUsage", { name }, TIMEOUT);
  } catch (error) {
    if (error instanceof Failure) {
      return { usage: { entries: [] }, problem: error.message };
    }
    throw error;
  }
}

/**
 * @param {Usage} measured
 * @param {string} host
 */
export function hostUsageCard({ usage: { entries }, problem }, host) {
  const hasJobs = (/** @type {Entry} */ { kind }) => kind === "KIND_JOBS";
  const buttons = entries.some(hasJobs) && offers("HostHealthService/EndJobs",
    (/** @type {Entry} */ entry) => hasJobs(entry) ? [offer("End jobs", endJobs(host, entry.user))] : []);
  if (problem) {
    return card(TITLE, remark("Not available: ", bdi(problem)));
  }
  return entries.length > 0 && card(TITLE,
    table(TITLE, [...COLUMNS, buttons], entries, (/** @type {Entry} */ row) => row.session || row.kind + row.user));
}

/**
 * @param {string} name
 * @param {string} user
 */
export function endJobs(name, user) {
  return {
    title: `End jobs of ${isolated(user)} on ${id(name)}`, verb: "End jobs", isGrave: true,
    method: "HostHealthService/EndJobs", done: "The jobs have ended.",
    about: "Kills the programs that this user has left running. Their results will be lost. Sessions continue.",
    request: () => ({ name, user }),
    command: () => ["host", "end-jobs", id(name), ["--user", user], "--yes"]
  };
}

/** @param {Entry} entry */
function session({ kind, session: name }) {
  if (kind === "KIND_SESSION") {
    return element("a", { href: link({ find: id(name) }) }, id(name));
  }
  return kind === "KIND_JOBS" ? "Detached jobs" : "Other logins";
}

/** @param {number} size */
function memory(size) {
  return size < 2 ** 30 ? `${Math.ceil(size / 2 ** 20)} MiB` : bytes(size);
}
