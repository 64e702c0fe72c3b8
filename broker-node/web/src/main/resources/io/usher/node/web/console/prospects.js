// What a user may open, why not the rest, and what a logon would get at this moment.
import { chosen, link } from "./address.js";
import { ask } from "./api.js";
import { thing } from "./audit-words.js";
import { explained } from "./decision.js";
import { bdi, card, element, remark, state, table } from "./dom.js";
import { unknownFacts } from "./unknown-facts.js";
import { groupHint, readWantedGroups } from "./wanted-groups.js";
import { id, word } from "./words.js";

const MOST = 200;

// For what search.js found. The trial is the id of the resource to try; before is the last result.
export async function readProspects({ sought, decisions, sessions }, trial, before) {
  // Only a refusal keeps the groups. They may have changed if the user has got in since.
  const granted = decisions.findIndex(({ chosenHost }) => chosenHost);
  const refusal = decisions.slice(0, granted < 0 ? decisions.length : granted)
    .find(({ groups, clientAddress }) => groups.length > 0 || clientAddress);
  const { clientName, clientAddress, clientOs, gateway } = refusal ?? sessions[0] ?? {};
  const asker = { user: sought, clientName, clientAddress, clientOs, gateway, useKnownGroups: true };
  const list = (more) => ask("ResourceService/ListUserResources", { ...asker, ...more, showHidden: true, pageSize: MOST });
  const known = await list();
  const groups = known.knownGroups?.length > 0 ? [] : refusal?.groups ?? [];
  const logon = { ...asker, groups, resource: `resources/${trial}` };
  const [listed, forecast] = await Promise.all([
    groups.length > 0 ? list({ groups }) : known,
    // A forecast copies the whole state, so it is made once.
    before?.forecast ?? (trial && ask("WhatIfService/Forecast", { logon }))
  ]);
  return { listed, forecast, groups, wanted: before?.wanted ?? await readWantedGroups(listed.resources) };
}

export function prospectCards({ listed, forecast, groups, wanted }, user) {
  const known = listed.knownGroups ?? [];
  const columns = [
    { head: "Resource", cell: ({ displayName, resource }) => bdi(displayName || id(resource)) },
    { head: "Access", cell: (resource) => access(resource, groups.length + known.length > 0, wanted) },
    {
      head: "Test", kind: "buttons",
      cell: ({ resource }) => element("a", {
        href: link({ view: chosen().view, find: user, trial: id(resource) }),
        "aria-label": `Simulate logon to ${id(resource)}`
      }, "Simulate logon")
    }
  ];
  return listed.resources.length > 0 && card("Access to resources",
    remark(groups.length > 0
      ? ["Based on the groups in the last denied request: ", bdi(groups.join(", ")), "."]
      : known.length > 0 ? ["Based on the groups of the last sign-in: ", bdi(known.join(", ")), "."]
      : "The user's groups are unknown, so every rule that denies a group refuses them. A sign-in may allow more."),
    element("div", { role: "status" }, forecast && element("div", { class: "trial" },
      element("h3", null, "Simulated logon (nothing was changed)"), explained(forecast.decision, true))),
    table("Access to resources", columns, listed.resources, ({ resource }) => resource),
    listed.nextPageToken && remark(`Showing the first ${MOST}.`));
}

function access({ visibility, state: condition, stateOwner, maintenanceMessage, filters }, hasGroups, wanted) {
  if (visibility === "VISIBILITY_ACCESS_DENIED") {
    const { ruleId, unknown } = filters.at(-1);
    const owner = thing(filters.at(-1).owner);
    const hint = groupHint(wanted, filters.at(-1).owner);
    if (!hasGroups && unknown.includes("KIND_GROUP")) {
      return state("warning", ruleId
        ? `rule ${ruleId} of ${owner} denies it, unless groups change that`
        : [`no rule of ${owner} allows it, unless by a group`, hint]);
    }
    return state("bad", ruleId ? `denied by rule ${ruleId} of ${owner}${unknown.length > 0 ? "." : ""}${unknownFacts(unknown)}`
      : [`denied: no rule of ${owner} allows it`, hint]);
  }
  if (condition === "STATE_ENABLED") {
    return state("good", "allowed");
  }
  return state("warning", [
    word("Resource.State", condition),
    stateOwner.startsWith("folders/") && ` (inherited from ${thing(stateOwner)})`,
    condition === "STATE_MAINTENANCE" && maintenanceMessage && [": ", bdi(maintenanceMessage)]
  ]);
}
