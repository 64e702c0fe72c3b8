// Where a host is, and what its agent has said about itself.
import { now } from "./api.js";
import { bdi, element } from "./dom.js";
import { trustFacts } from "./host-trust.js";
import { isNotOn, powerFacts } from "./power.js";
import { dayAndTime, span } from "./words.js";

/**
 * @param {import("./power.js").Host & { stateTime: number, endpoint: string, agentlessAddress: string,
 *   agentVersion: string, description: string, trust: import("./host-trust.js").Trust }} host
 */
export function hostFacts(host) {
  const { state, stateTime, endpoint, agentlessAddress, agentVersion, description } = host;
  const since = `${dayAndTime(stateTime)} (${span((now() - stateTime) / 1000)})`;
  // Brokers do not know when a machine booted: this time also begins anew when only its agent restarts.
  const up = agentlessAddress ? "Reachable since" : "Agent connected since";
  const facts = [
    ["Address", agentlessAddress || endpoint],
    ["Agent version", agentlessAddress ? "no agent" : agentVersion || "not reported"],
    [state === "STATE_UP" ? up : "Lost since", isNotOn(host) ? "" : since],
    ...powerFacts(host),
    ...trustFacts(host),
    ["Description", description]
  ];
  return element("dl", { class: "facts" }, facts.map(([name, value]) =>
    value && element("div", null, element("dt", null, name), element("dd", null, bdi(value)))));
}
