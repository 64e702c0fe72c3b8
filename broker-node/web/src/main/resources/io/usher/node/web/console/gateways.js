// The gateways of the site, with their state and certificates.
import { ask, now } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, state, table } from "./dom.js";
import { addMachine } from "./join.js";
import { id, span } from "./words.js";

/** @typedef {{ kind: string, expireTime: number, expiring: boolean }} Certificate */
/**
 * @typedef {{ name: string, state: string, stateTime: number, version: string, portalAddress: string,
 *   rdpAddresses: string[], certificates: Certificate[] }} Gateway
 */

/** @typedef {{ virtualIp: string, loadBalancer: string, holders: string[], standbys: string[] }} SharedAddress */

/** @type {Record<string, [string, string]>} The level and the word. */
const STATES = { STATE_UP: ["good", "up"], STATE_DOWN: ["bad", "down"], STATE_STOPPED: ["warning", "stopped"] };

/** @type {Record<string, string>} */
const CERTIFICATES = {
  KIND_CLIENT: "Client certificate",
  KIND_PORTAL: "Portal", KIND_INSTALLED: "Portal (installed)", KIND_ACME: "Portal (ACME)"
};

/** @type {{ head: string, kind?: string, cell: (gateway: Gateway) => unknown }[]} */
const COLUMNS = [
  { head: "Gateway", cell: ({ name }) => bdi(id(name)) },
  { head: "State", cell: condition },
  { head: "Version", cell: ({ version }) => bdi(version || "–") },
  {
    head: "Listens on",
    cell: ({ portalAddress, rdpAddresses }) => lines([
      portalAddress && ["Portal: ", bdi(portalAddress)],
      rdpAddresses.length > 0 && ["RDP: ", bdi(rdpAddresses.join(", "))]
    ])
  },
  { head: "Certificates", cell: ({ certificates }) => lines(certificates.map(validity)) }
];

/** @returns {Promise<Gateway[]>} */
export async function read() {
  return (await ask("GatewayService/ListGateways")).gateways;
}

/**
 * @param {Gateway[]} gateways
 * @param {{ status: { sharedAddress?: SharedAddress } }} site
 */
export function show(gateways, { status }) {
  return [
    heading("Gateways", offer("Add a gateway", addMachine("gateway"), "primary")),
    remark("Each gateway reports to the brokers every 10 seconds."),
    sharedAddress(status.sharedAddress),
    element("div", { class: "card" }, list(gateways))
  ];
}

/** @param {{ name: string }} gateway */
export function removeGateway({ name }) {
  return {
    title: `Remove gateway ${id(name)}`, verb: "Remove", method: "GatewayService/RemoveGateway", isGrave: true,
    about: "This revokes its certificate, so it needs a token to join again. "
      + "If the certificate is from another CA, revoke it there.",
    request: () => ({ name }),
    command: () => ["gateway", "remove", id(name), "--yes"]
  };
}

/** @param {SharedAddress | undefined} address */
function sharedAddress(address) {
  if (!address?.virtualIp) {
    return address?.loadBalancer
      ? element("p", null, "Users connect through the load balancer ", bdi(address.loadBalancer), ".")
      : remark("The gateways share no address. An administrator can set one under Settings.");
  }
  const { virtualIp, holders, standbys } = address;
  const names = (/** @type {string[]} */ gateways) => gateways.map((name) => id(name)).join(", ") || "none";
  return element("p", null, state(holders.length === 1 ? "good" : "bad",
    `Virtual IP ${virtualIp}: held by ${names(holders)}; standby: ${names(standbys)}`));
}

/** @param {Gateway[]} gateways */
function list(gateways) {
  const buttons = offers("GatewayService/RemoveGateway",
    (/** @type {Gateway} */ gateway) => gateway.state !== "STATE_UP" && offer("Remove", removeGateway(gateway)));
  return gateways.length > 0
    ? table("Gateways", [...COLUMNS, buttons], gateways, (/** @type {Gateway} */ { name }) => name)
    : remark("No gateway has reported yet.");
}

/** @param {Gateway} gateway */
function condition(gateway) {
  const [level, text] = STATES[gateway.state] ?? ["notice", gateway.state];
  return state(level, `${text} for ${span((now() - gateway.stateTime) / 1000)}`);
}

/** @param {Certificate} certificate */
function validity({ kind, expireTime, expiring }) {
  const name = CERTIFICATES[kind] ?? kind;
  const day = new Date(expireTime).toLocaleDateString("en-GB", { dateStyle: "medium" });
  if (expireTime <= now()) {
    return state("bad", `${name}: expired ${day}`);
  }
  return expiring
    ? state("warning", `${name}: expires in ${span((expireTime - now()) / 1000)}`)
    : `${name}: expires ${day}`;
}

/** @param {unknown[]} items */
function lines(items) {
  const shown = items.filter(Boolean).map((item) => element("li", null, item));
  return shown.length > 0 ? element("ul", { class: "findings" }, shown) : "–";
}
