// The power of hosts: how it is shown, and the changes that start, stop and reset a machine. See dialog.js.
import { link } from "./address.js";
import { ask, now, present } from "./api.js";
import { Objection, offer } from "./dialog.js";
import { bdi, element, state } from "./dom.js";
import { option, optional } from "./shell.js";
import { clock, id, many, plain, span, word } from "./words.js";

/** @typedef {{ action: string, reason: string, failureTime: number, count: number }} Failure */
/** @typedef {{ machine: string, version: number, template: string, personal: boolean, failed: boolean }} Clone */
/**
 * @typedef {{ state: string, stateTime: number, cause: string, failure: Failure, idleTime: number | null,
 *   clonedMachine: Clone }} Power
 */
/**
 * @typedef {{ name: string, etag: string, state: string, machine: string, power: Power, sessionCount: number,
 *   load?: { logins: number } }} Host
 */
/** @typedef {{ host: string, verdict: string }} Candidate */

const MAX_FAILED_HOSTS = 3;

/** @param {Host} host */
function isFromTemplate({ power }) {
  return power.state === "STATE_ABSENT" || power.clonedMachine.version > 0;
}

/**
 * A pool keeps its own hosts, unless an administrator gives up a machine that cannot be deleted.
 * @param {Host} host
 */
export function isRemovable(host) {
  return !isFromTemplate(host) || host.power.failure.action === "ACTION_DELETE";
}

const hasPower = (/** @type {Host} */ host) => host.machine !== "" || isFromTemplate(host);

/** @param {Host} host */
export function isNotOn(host) {
  return hasPower(host) && host.power.state !== "STATE_ON";
}

/**
 * The state of a host whose machine is not on.
 * @param {Host} host
 */
export function powerState({ power }) {
  if (power.state === "STATE_ABSENT") {
    return state("notice", word("Power.State", power.state));
  }
  return power.state === "STATE_FAILED"
    ? state("bad", `failed to ${plain(power.failure.action, "ACTION_")}`)
    : state("notice", `${word("Power.State", power.state)} for ${span((now() - power.stateTime) / 1000)}`);
}

/**
 * Pairs of a name and a value; an empty value is not shown.
 * @param {Host} host
 */
export function powerFacts(host) {
  const { machine, power, sessionCount, load } = host;
  const { clonedMachine: clone } = power;
  const cause = word("Power.Cause", power.cause);
  return !hasPower(host) ? [] : [
    ["Machine", machine || clone.machine],
    ["Template", clone.version > 0 ? [`version ${clone.version} (${clone.template})`,
      clone.personal && "personal desktop", clone.failed && "failed"].filter(Boolean).join(", ") : ""],
    ["Power", power.state === "STATE_FAILED" ? "" : `${word("Power.State", power.state)}${cause && `, ${cause}`}`],
    ["Kept running by", sessionCount === 0 && load?.logins ? `${many(load.logins, "login")} outside Usher` : ""],
    ["Not needed since", power.idleTime ? clock(power.idleTime) : ""]
  ];
}

/**
 * Why its machine last failed, in the driver's words.
 * @param {Host} host
 */
export function powerFailure({ name, power: { failure } }) {
  return failure.count > 0 && element("p", { class: "failure" }, state("bad", [
    element("a", { href: link({ find: name }) }, id(name)),
    ` failed to ${plain(failure.action, "ACTION_")} at ${clock(failure.failureTime)}`,
    failure.count > 1 && ` (${failure.count} times in a row)`, ": ", bdi(failure.reason)
  ]));
}

/**
 * The hosts with failed machines among those that a user without a session asked for.
 * @param {{ waiting: { failedHost: string }[], decisions: { chosenHost: string, candidates: Candidate[] }[] }} found
 * @returns {Promise<Host[]>}
 */
export async function readFailedHosts({ waiting, decisions: [latest] }) {
  // The decision is older than the failure, so it knows these hosts as off or starting.
  const asked = latest && !latest.chosenHost
    ? latest.candidates.filter(({ verdict }) => /^VERDICT_(OFF|STARTING|POWER_FAILED|LOST)$/.test(verdict)) : [];
  const names = new Set([...waiting.map(({ failedHost }) => failedHost), ...asked.map(({ host }) => host)]);
  const answers = await Promise.all([...names].filter(Boolean).slice(0, MAX_FAILED_HOSTS)
    .map((name) => present(ask("HostService/GetHost", { name }))));
  return answers.map((answer) => answer?.host).filter((host) => host?.power.state === "STATE_FAILED");
}

/**
 * The buttons for a row of a table.
 * @param {Host} host
 */
export function powerButtons(host) {
  const { power } = host;
  if (power.state === "STATE_ABSENT") {
    return [offer("Create", createHost(host))];
  }
  const isSettled = hasPower(host) && !power.clonedMachine.failed
    && ["STATE_ON", "STATE_OFF", "STATE_FAILED"].includes(power.state);
  return isSettled && [
    (power.state !== "STATE_ON" || host.state !== "STATE_UP") && offer("Start", startHost(host)),
    power.state !== "STATE_OFF" && host.sessionCount === 0 && offer("Stop", stopHost(host))
  ];
}

/**
 * The further buttons for the page of a host.
 * @param {Host} host
 */
export function machineButtons(host) {
  if (isFromTemplate(host)) {
    const isEmpty = host.power.state !== "STATE_ABSENT" && host.sessionCount === 0;
    return [isEmpty && offer("Delete machine", deleteClone(host))];
  }
  return [
    host.machine !== "" && host.sessionCount === 0 && offer("Reset", resetHost(host)),
    offer("Set machine", setMachine(host))
  ];
}

/** @param {{ name: string }} host */
export function startHost({ name }) {
  return {
    title: `Start ${id(name)}`, verb: "Start", method: "HostService/StartHost", done: `${id(name)} is starting.`,
    about: "Switches the machine on. It gets users when its agent has registered.",
    request: () => ({ name }),
    command: () => ["host", "start", id(name)]
  };
}

/** @param {{ name: string }} host */
function createHost({ name }) {
  return {
    ...startHost({ name }), title: `Create the machine of ${id(name)}`, verb: "Create",
    done: `${id(name)} is being created.`,
    about: "Creates a machine from the pool's template. The pool deletes it again when it is not needed."
  };
}

/** @param {{ name: string }} host */
function deleteClone({ name }) {
  return {
    ...resetHost({ name }), title: `Delete machine of ${id(name)}`, verb: "Delete",
    done: `The machine of ${id(name)} is being deleted.`,
    about: "Deletes the machine with all files on it. The pool creates a new one when it needs it."
  };
}

/** @param {{ name: string }} host */
export function stopHost({ name }) {
  return {
    title: `Stop ${id(name)}`, verb: "Stop", method: "HostService/StopHost", done: `${id(name)} is stopping.`,
    about: "Switches the machine off, unless it has a session. Drain the host too, or its pool may start it again.",
    request: () => ({ name }),
    command: () => ["host", "stop", id(name)]
  };
}

/** @param {{ name: string }} host */
export function resetHost({ name }) {
  return {
    title: `Reset ${id(name)}`, verb: "Reset", method: "HostService/ResetHost", isGrave: true,
    done: `${id(name)} is being reset.`,
    about: "Returns the machine to its snapshot. All changes on it are lost, including users' files.",
    request: () => ({ name }),
    command: () => ["host", "reset", id(name), "--yes"]
  };
}

/** @param {{ name: string, etag: string, machine: string }} host */
export function setMachine({ name, etag, machine: before }) {
  return {
    title: `Set machine of ${id(name)}`, verb: "Save", method: "HostService/UpdateHost", done: "Saved.",
    about: "With a machine, Usher can start and stop the host.",
    fields: [{
      name: "machine", label: "Machine", value: before, longest: 256, isOptional: true,
      hint: "DRIVER:ID, such as kvm:desk-7. Drivers are defined in the brokers' configuration files."
    }],
    request: (/** @type {{ machine: string }} */ { machine }) => {
      if (machine === before) {
        throw new Objection("no changes yet", "notice");
      }
      return { host: { name, etag, machine }, updateMask: "machine" };
    },
    command: (/** @type {{ machine: string }} */ { machine }) =>
      ["host", "update", id(name), machine ? option("machine", machine) : "--no-machine", optional("etag", etag)]
  };
}
