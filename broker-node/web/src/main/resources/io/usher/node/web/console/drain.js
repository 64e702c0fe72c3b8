// Changes of hosts and pools. See dialog.js.
import { Objection } from "./dialog.js";
import { idField } from "./fields.js";
import { option, optional } from "./shell.js";
import { WORDS, id, many } from "./words.js";

const METHODS = Object.entries(WORDS.BalancingMethod).filter(([, text]) => text);

// Closes a host or all hosts of a pool, by its name. The pool is the one that is concerned.
export function drain(name, pool) {
  return {
    ...logons(name, "Drain"), done: `${id(name)} is draining.`,
    about: "Blocks new sessions. Existing sessions keep running, and users can reconnect to them.",
    fields: [
      { name: "untilRestart", label: "Enable again after the next restart", kind: "flag" },
      pool?.minOpenHosts > 0 && {
        name: "below", kind: "flag", label: `Ignore the minimum of ${many(pool.minOpenHosts, "open host")}`
      }
    ],
    request: ({ untilRestart, below }) => ({
      name, logonControl: `LOGON_CONTROL_DRAIN${untilRestart ? "_UNTIL_RESTART" : ""}`, allowBelowMinimum: below
    }),
    command: ({ untilRestart, below }) =>
      [noun(name), "drain", id(name), untilRestart && "--until-restart", below && "--allow-below-minimum"]
  };
}

export function open(name) {
  return {
    ...logons(name, "Enable"), done: `${id(name)} is enabled.`, about: "Allows new sessions.",
    request: () => ({ name, logonControl: "LOGON_CONTROL_ENABLED" }),
    command: () => [noun(name), "enable", id(name)]
  };
}

function logons(name, verb) {
  return {
    title: `${verb} ${noun(name)} ${id(name)}`, verb,
    method: noun(name) === "pool" ? "PoolService/ControlPoolLogons" : "HostService/ControlHostLogons",
    verdict: ({ userCount, changedHostCount }) => {
      if (changedHostCount === 0) {
        throw new Objection("no host in the pool would be affected");
      }
      return [
        changedHostCount && `This affects ${many(changedHostCount, "host")}.`,
        `${many(userCount, "user")} ${userCount === 1 ? "has a session" : "have sessions"} there.`
      ];
    }
  };
}

function noun(name) {
  return name.startsWith("pools/") ? "pool" : "host";
}

export function removeHost({ name }) {
  return {
    title: `Remove host ${id(name)}`, verb: "Remove", method: "HostService/DeleteHost", isGrave: true,
    about: "Use this for a decommissioned machine. Its sessions are marked as ended.",
    request: () => ({ name }),
    command: () => ["host", "remove", id(name), "--yes"]
  };
}

export function newPool() {
  return {
    title: "New pool", verb: "Create", method: "PoolService/CreatePool", done: "Pool created.",
    about: "A pool is a group of interchangeable hosts.",
    fields: [
      idField("office"),
      { name: "description", label: "Description", longest: 512, isOptional: true },
      { name: "method", label: "Load-balancing method", kind: "choice", choices: METHODS },
      { name: "seats", label: "Maximum sessions per host", kind: "number", least: 1, isOptional: true }
    ],
    request: ({ id, description, method, seats }) =>
      ({ poolId: id, pool: { description, method, maxSessionsPerHost: Number(seats) } }),
    command: ({ id, description, method, seats }) => [
      "pool", "create", id, optional("description", description), option("method", WORDS.BalancingMethod[method]),
      optional("max-sessions-per-host", Number(seats))
    ]
  };
}
