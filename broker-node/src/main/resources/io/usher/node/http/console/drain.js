// Changes of hosts and pools. See dialog.js.
import { Objection } from "./dialog.js";
import { idField } from "./fields.js";
import { option, optional } from "./shell.js";
import { WORDS, id, many } from "./words.js";

const METHODS = Object.entries(WORDS.BalancingMethod).filter(([, text]) => text);

// Closes a host or all hosts of a pool, by its name. The pool is the one that is concerned.
export function drain(name, pool) {
  return {
    ...logons(name, "Drain"), done: `${id(name)} takes no new sessions.`,
    about: "No new sessions begin there. Running ones go on, and their users can return to them.",
    fields: [
      { name: "untilRestart", label: "Open again after the next restart", kind: "flag" },
      pool?.minOpenHosts > 0 && {
        name: "below", kind: "flag", label: `Even if fewer than ${many(pool.minOpenHosts, "host")} stay open`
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
    ...logons(name, "Open"), done: `${id(name)} is open.`, about: "New sessions can begin there.",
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
        throw new Objection("no host of the pool would change");
      }
      return [
        changedHostCount && `This changes ${many(changedHostCount, "host")}.`,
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
    about: "For a machine that is gone for good. The site gives up its sessions.",
    request: () => ({ name }),
    command: () => ["host", "remove", id(name), "--yes"]
  };
}

export function newPool() {
  return {
    title: "New pool", verb: "Create", method: "PoolService/CreatePool", done: "The pool is ready for hosts.",
    about: "A pool is a group of hosts that can stand in for each other.",
    fields: [
      idField("office"),
      { name: "description", label: "Description", longest: 512, isOptional: true },
      { name: "method", label: "How a host is chosen", kind: "choice", choices: METHODS },
      { name: "seats", label: "Sessions for each host", kind: "number", least: 1, isOptional: true }
    ],
    request: ({ id, description, method, seats }) =>
      ({ poolId: id, pool: { description, method, maxSessionsPerHost: Number(seats) } }),
    command: ({ id, description, method, seats }) => [
      "pool", "create", id, optional("description", description), option("method", WORDS.BalancingMethod[method]),
      optional("max-sessions-per-host", Number(seats))
    ]
  };
}
