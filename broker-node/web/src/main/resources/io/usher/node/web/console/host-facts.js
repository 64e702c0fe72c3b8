// Where a host is, and what its agent has said about itself.
import { now } from "./api.js";
import { bdi, element } from "./dom.js";
import { trustFacts } from "./host-trust.js";
import { isNotOn, powerFacts } from "./power.js";
import { dayAndTime, span } from "./words.js";

/**
 * The memory of an agentless host is known exactly while its windows_exporter is read.
 * @param {{ agentlessAddress: string, load: { memoryTotalBytes: number } }} host
 */
export function isEstimated({ agentlessAddress, load }) {
  return Boolean(agentlessAddress) && !(load.memoryTotalBytes > 0);
}

/**
 * @param {import("./power.js").Host & { stateTime: number, endpoint: string, agentlessAddress: string,
 *   agentVersion: string, description: string, trust: import("./host-trust.js").Trust,
 *   load: { memoryTotalBytes: number } }} host
 */
export function hostFacts(host) {
  const { state, stateTime, endpoint, agentlessAddress, agentVersion, description } = host;
  const since = `${dayAndTime(stateTime)} (${span((now() - stateTime) / 1000)})`;
  // Brokers do not know when a machine booted: this time also begins anew when only its agent restarts.
  const up = agentlessAddress ? "Reachable since" : "Agent connected since";
  const source = isEstimated(host) ? "estimated from connections" : "from windows_exporter";
  const facts = [
    ["Address", agentlessAddress || endpoint],
    ["Agent version", agentlessAddress ? "no agent" : agentVersion || "not reported"],
    ["Session data", agentlessAddress && state === "STATE_UP" ? source : ""],
    [state === "STATE_UP" ? up : "Lost since", isNotOn(host) ? "" : since],
    ...powerFacts(host),
    ...trustFacts(host),
    ["Description", description]
  ];
  return element("dl", { class: "facts" }, facts.map(([name, value]) =>
    value && element("div", null, element("dt", null, name), element("dd", null, bdi(value)))));
}
