// What a user may open, why not the rest, and what a logon would get at this moment.
import { link } from "./address.js";
import { ask } from "./api.js";
import { explained } from "./decision.js";
import { bdi, card, element, remark, state, table } from "./dom.js";
import { id, word } from "./words.js";

const MOST = 200;

// For what search.js found. The trial is the id of the resource to try; before is the last result.
export async function readProspects({ sought, decisions, sessions }, trial, before) {
  // Only a refusal keeps the groups.
  const refusal = decisions.find(({ groups, clientAddress }) => groups.length > 0 || clientAddress);
  const { groups = [], clientName, clientAddress, clientOs, gateway } = refusal ?? sessions[0] ?? {};
  const asker = { user: sought, groups, clientName, clientAddress, clientOs, gateway };
  const logon = { ...asker, useKnownGroups: true, resource: `resources/${trial}` };
  const [listed, forecast] = await Promise.all([
    ask("ResourceService/ListUserResources", { ...asker, showHidden: true, pageSize: MOST }),
    // A forecast copies the whole state, so it is made once.
    before?.forecast ?? (trial && ask("WhatIfService/Forecast", { logon }))
  ]);
  return { listed, forecast, groups };
}

export function prospectCards({ listed, forecast, groups }, user) {
  const columns = [
    { head: "Resource", cell: ({ displayName, resource }) => bdi(displayName || id(resource)) },
    { head: "Access", cell: access },
    {
      head: "Trial", kind: "buttons",
      cell: ({ resource }) => element("a", {
        href: link({ find: user, trial: id(resource) }), "aria-label": `Try a logon to ${id(resource)}`
      }, "Try a logon")
    }
  ];
  return listed.resources.length > 0 && card("What this user may open",
    remark(groups.length > 0
      ? ["With the groups of the latest refusal: ", bdi(groups.join(", ")), "."]
      : "The groups of the user are not known here, so a rule for a group may allow more than is shown."),
    element("div", { role: "status" }, forecast && element("div", { class: "trial" },
      element("h3", null, "A trial, which changed nothing"), explained(forecast.decision, true))),
    table("What this user may open", columns, listed.resources, ({ resource }) => resource),
    listed.nextPageToken && remark(`These are the first ${MOST}.`));
}

function access({ visibility, state: condition, stateOwner, maintenanceMessage, filters }) {
  if (visibility === "VISIBILITY_ACCESS_DENIED") {
    const { owner, ruleId } = filters.at(-1);
    return state("bad", ruleId ? `denied by rule ${ruleId} of ${owner}` : `denied: no rule of ${owner} allows it`);
  }
  if (condition === "STATE_ENABLED") {
    return state("good", "allowed");
  }
  return state("warning", [
    word("Resource.State", condition), stateOwner.startsWith("folders/") && ` with ${stateOwner}`,
    condition === "STATE_MAINTENANCE" && maintenanceMessage && [": ", bdi(maintenanceMessage)]
  ]);
}
