// The top of a host's page.
import { element, heading } from "./dom.js";
import { moreFacts } from "./facts.js";
import { summaryOf } from "./form.js";
import { hostButtons } from "./host-actions.js";
import { hostFacts } from "./host-facts.js";
import { editHost } from "./host-forms.js";
import { healthProblems } from "./host-health.js";
import { holdNote } from "./host-hold.js";
import { hostTable } from "./hosts.js";
import { sessionHelperNote } from "./launches.js";
import { withMenu } from "./menu.js";
import { powerFailure } from "./power.js";
import { id } from "./words.js";

/**
 * @typedef {import("./host-actions.js").Host & import("./host-health.js").Host & Parameters<typeof hostFacts>[0]
 *   & Parameters<typeof sessionHelperNote>[0]} Host
 */

/**
 * @param {Host} host
 * @param {import("./host-actions.js").Pool[]} pools
 */
export function hostHeading(host, pools) {
  return [
    heading(`Host ${id(host.name)}`, withMenu(hostButtons(host, pools), 2)),
    element("div", { class: "card" }, hostTable(host), hostFacts(host), healthProblems(host), powerFailure(host),
      holdNote(host), sessionHelperNote(host), moreFacts("Settings", () => summaryOf(editHost(host).fields)))
  ];
}
