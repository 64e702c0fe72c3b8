// What can be done with a host, the most likely action first.
import { logOffHost, message, restart } from "./assist.js";
import { offer } from "./dialog.js";
import { drain, open, removeHost } from "./drain.js";
import { settingsButtons } from "./host-forms.js";
import { cleanedButton } from "./host-hold.js";
import { trustButton } from "./host-trust.js";
import { isNotOn, isRemovable, machineButtons, powerButtons } from "./power.js";

/**
 * @typedef {import("./power.js").Host & { pool: string, logonControl: string, agentlessAddress: string,
 *   trust: import("./host-trust.js").Trust } & import("./host-hold.js").Host} Host
 * @typedef {{ name: string, dedicated: string }} Pool
 */

/**
 * @param {Host} host
 * @param {Pool[]} pools
 */
export function hostButtons(host, pools) {
  const pool = pools.find(({ name }) => name === host.pool);
  const logons = host.logonControl === "LOGON_CONTROL_ENABLED"
    ? offer("Drain", drain(host.name, pool)) : offer("Enable", open(host.name));
  const isUp = host.state === "STATE_UP";
  return [
    trustButton(host),
    isNotOn(host) ? [powerButtons(host), logons] : [logons, powerButtons(host)],
    isUp && host.sessionCount > 0
      && [offer("Message", message({ host: host.name })), offer("Log off", logOffHost(host))],
    settingsButtons(host, pools), machineButtons(host), cleanedButton(host),
    isUp ? offer("Restart", restart(host)) : isRemovable(host) && offer("Remove", removeHost(host))
  ];
}
