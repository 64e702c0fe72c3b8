// Adds, edits and moves hosts, and gives them owners. See dialog.js and form.js.
import { isConfigured, readSection } from "./config-form.js";
import { declared, others } from "./declared.js";
import { Objection, offer } from "./dialog.js";
import { update } from "./form.js";
import { TEXT, namesOf } from "./kinds.js";
import { isDedicated } from "./pool-form.js";
import { option } from "./shell.js";
import { id } from "./words.js";

/** @typedef {import("./controls.js").Values} Values */
/** @typedef {{ name: string, pool: string, agentlessAddress: string }} Host */
/** @typedef {{ name: string, host: string, pool: string, user: string, device: string, usedTime: number }} Binding */

const RDP_PORT = 3389;

/**
 * The buttons that change a host's settings, pool and owner.
 * @param {Host} host
 * @param {{ name: string, dedicated: string }[]} pools
 */
export function settingsButtons(host, pools) {
  const dedicated = pools.filter((pool) => pool.name === host.pool && isDedicated(pool));
  return [
    offer("Edit", editHost(host)), dedicated.length > 0 && offer("Assign", assignOwner(dedicated, host.name)),
    pools.length > 1 && offer("Move", moveHost(host, pools))
  ];
}

/** @param {Host} host */
export function editHost(host) {
  const settings = declared("Host", {
    description: {},
    agentlessAddress: { as: { ...TEXT, parse: withPort }, isOptional: false, when: () => host.agentlessAddress },
    labels: { hint: "Such as “gpu=yes, zone=east”. Resources can require or prefer them." },
    maxSessions: {}, weight: {},
    disconnectedTimeout: { hint: "Logs off disconnected sessions, existing ones too. Such as 90m, 8h or never." },
    lingerTimeout: { hint: "The same for application sessions." }
  });
  return {
    title: `Edit host ${id(host.name)}`, method: "HostService/UpdateHost",
    ...update("host", host, ["host", "update", id(host.name)], [...settings, ...others("Host", settings)])
  };
}

/** @param {{ name: string }[]} pools */
export function addWindowsHost(pools) {
  return {
    title: "Add a Windows host", verb: "Add", method: "HostService/AddHost", done: "Host added.",
    about: "Nothing is installed on the machine. Turn on Remote Desktop there, and let the gateways reach it.",
    fields: [
      { name: "address", label: "Address", hint: "Such as win1.corp.example, with :PORT if that is not 3389." },
      { name: "pool", label: "Pool", kind: "choice", choices: namesOf(pools) },
      { name: "id", label: "ID", isOptional: true, placeholder: "From the address" }
    ],
    request: (/** @type {Values} */ values) =>
      ({ hostId: hostId(values), host: { pool: values.pool, agentlessAddress: withPort(values.address) } }),
    command: (/** @type {Values} */ values) =>
      ["host", "add", values.address, "--agentless", option("pool", id(values.pool)), option("id", hostId(values))],
    warnings: async () => {
      const section = await readSection("agentless-hosts");
      return [
        section && !isConfigured(section) && section.machines.length === 0
          && "No gateway relays connections to such hosts yet. Set up “Agentless hosts” on the Settings page."
      ];
    }
  };
}

/** @param {string} address */
function withPort(address) {
  if (/^[^[]*:.*:/.test(address)) {
    return `[${address}]:${RDP_PORT}`;
  }
  return address.includes(":") && !address.endsWith("]") ? address : `${address}:${RDP_PORT}`;
}

/** @param {Values} values */
function hostId(values) {
  const host = withPort(values.address).replace(/:[^:]*$/, "").toLowerCase();
  const name = /^[\d.]+$/.test(host) ? host : host.split(".")[0];
  return values.id || name.replace(/[^a-z0-9.]/g, "-").replace(/^-+|-+$/g, "");
}

/**
 * @param {Host} host
 * @param {{ name: string }[]} pools
 */
export function moveHost({ name, pool: before, agentlessAddress }, pools) {
  const steps = agentlessAddress
    ? "Shut the machine down first."
    : "Stop its agent first. Afterwards, set host.pool in its agent.yaml to the new pool, and start the agent.";
  return {
    title: `Move host ${id(name)}`, verb: "Move", method: "HostService/MoveHost", done: "Host moved.", isGrave: true,
    about: `It keeps its settings. ${steps}`,
    fields: [{ name: "pool", label: "Pool", kind: "choice", choices: namesOf(pools, [before]), value: before }],
    request: (/** @type {Values} */ { pool }) => {
      if (pool === before) {
        throw new Objection("choose another pool", "notice");
      }
      return { name, pool };
    },
    command: (/** @type {Values} */ { pool }) => ["host", "move", id(name), option("pool", id(pool)), "--yes"]
  };
}

/**
 * @param {{ name: string, dedicated: string }[]} pools dedicated ones
 * @param {string} [host] its name, if it is chosen already
 */
export function assignOwner(pools, host = "") {
  const kind = (/** @type {string} */ pool) =>
    pools.find(({ name }) => name === pool)?.dedicated === "DEDICATION_DEVICE" ? "device" : "user";
  return {
    title: host ? `Assign host ${id(host)}` : "Assign a host", verb: "Assign", method: "BindingService/CreateBinding",
    about: "Its owner always gets this host, and no one else does.", done: "Assigned.",
    fields: [
      { name: "pool", label: "Pool", kind: "choice", choices: namesOf(pools), when: () => !host },
      { name: "host", label: "Host ID", value: id(host), when: () => !host },
      ...[["user", "User name"], ["device", "Device name"]].map(([name, label]) =>
        ({ name, label, longest: 256, when: (/** @type {Values} */ { pool }) => kind(pool) === name }))
    ],
    request: (/** @type {Values} */ { pool, ...values }) =>
      ({ binding: { host: `hosts/${values.host}`, pool, [kind(pool)]: values[kind(pool)] } }),
    command: (/** @type {Values} */ { pool, ...values }) =>
      ["binding", "create", values.host, option("pool", id(pool)), option(kind(pool), values[kind(pool)])]
  };
}

/** @param {Binding} binding */
export function releaseHost({ name }) {
  return {
    title: `Release host ${id(name)}`, verb: "Release", method: "BindingService/DeleteBinding", isGrave: true,
    about: "Files on it are not erased, and a running session continues.",
    done: "Released.",
    request: () => ({ name }),
    command: () => ["binding", "delete", id(name), "--yes"]
  };
}
