// Explains one decision in words, with every host that was considered.
import { thing } from "./audit-words.js";
import { bar, bdi, element, state, table } from "./dom.js";
import { unknownFacts } from "./unknown-facts.js";
import { userLink } from "./user-link.js";
import { clock, count, id, isolated, many, percent, word } from "./words.js";

const MILLION = 1_000_000;
const BY_SESSIONS = ["LEAST_SESSIONS", "BREADTH_FIRST", "DEPTH_FIRST", "WEIGHTED"];

// The decision as contents for a section; a forecast has not happened.
export function explained(decision, isForecast = false) {
  const chosen = id(decision.chosenHost);
  const resource = id(decision.resource);
  return [
    element("p", null,
      userLink(decision.user),
      isForecast
        ? ` would request ${resource} and get `
        : ` requested ${resource} at ${clock(decision.decisionTime)} and got `,
      element("strong", null, chosen || "no session"), `: ${word("Assignment.Rule", decision.rule)}.`),
    element("ul", { class: "findings" }, findings(decision).map((text) => element("li", null, text))),
    decision.candidates.length > 0 && candidates(decision)
  ];
}

function findings(decision) {
  const looked = sum(decision.counts);
  return [
    ...refusal(decision),
    ...decision.filters.map(({ owner, ruleId, effect, unknown }) =>
      `${ruleId ? `Rule ${ruleId}` : "The default rule"} of ${thing(owner)} ${word("FilterEffect", effect)}.`
      + unknownFacts(unknown)),
    ...decision.limits.map(({ kind, found, limit }) =>
      `Limit reached: ${word("LimitFinding.Kind", kind)}, ${count(found)} of ${count(limit)}.`),
    looked > 0 && `Considered ${many(looked, "host")}: ${counted(decision.counts)}.`,
    decision.pools.length > 0 && `Pools in order: ${decision.pools.map(({ pool, counts }) =>
      `${id(pool)}: ${counted(counts) || "no host"}`).join("; then ")}.`,
    decision.labels.length > 0
      && `Only hosts with ${decision.labels.map(({ key, value }) => isolated(`${key}=${value}`)).join(", ")}.`
  ].filter(Boolean);
}

// The reason that the client got, and the data that it had sent.
function refusal({ refusalReason, clientName, clientAddress, clientOs, groups }) {
  if (!refusalReason || refusalReason === "ERROR_REASON_UNSPECIFIED") {
    return [];
  }
  const client = [clientName, clientAddress, clientOs].filter(Boolean).join(", ");
  return [
    `Denied: ${refusalReason.replace("ERROR_REASON_", "").toLowerCase().replaceAll("_", " ")}.`,
    client && ["Client: ", bdi(client), "."],
    groups.length > 0 && ["User's groups: ", bdi(groups.join(", ")), "."]
  ];
}

function sum(counts) {
  return counts.reduce((total, { hosts }) => total + hosts, 0);
}

function counted(counts) {
  return counts.map(({ verdict, hosts }) => `${count(hosts)} ${word("Decision.Verdict", verdict)}`).join(", ");
}

function candidates(decision) {
  const method = decision.method.replace("BALANCING_METHOD_", "");
  const scored = decision.candidates.filter(isScored);
  const highest = Math.max(1, ...scored.map(({ score }) => score));
  const term = (head, field) => ({
    head, kind: "number wide", cell: (host) => isScored(host) ? percent(host[field] / MILLION) : "–"
  });
  const columns = [
    { head: "Host", cell: (host) => id(host.host) },
    { head: "Result", cell: (host) => verdict(decision, host) },
    scored.length > 0 && method !== "ROUND_ROBIN" && {
      head: "Score (lowest wins)", kind: "level",
      cell: (host) => isScored(host) ? [bar(host.score / highest), count(host.score)] : "–"
    },
    ...scored.length > 0 && method === "RESOURCE_BASED"
      ? [term("Sessions", "sessionsTerm"), term("Memory", "memoryTerm"), term("CPU", "cpuTerm")] : [],
    scored.some(({ customTerm }) => customTerm > 0) && term("Custom", "customTerm"),
    scored.length > 0 && BY_SESSIONS.includes(method) && {
      head: "Sessions", kind: "number", cell: (host) => isScored(host) ? count(host.sessionsTerm / MILLION) : "–"
    }
  ].filter(Boolean);
  const others = sum(decision.counts) - decision.candidates.length;
  return element("details", null,
    element("summary", null, "Compare hosts"),
    table("Candidate hosts", columns, decision.candidates, (host) => host.host),
    others > 0 && element("p", { class: "remark" }, `${many(others, "other host")} not shown.`));
}

function isScored({ verdict }) {
  return [
    "VERDICT_ELIGIBLE", "VERDICT_SURPLUS", "VERDICT_OUTDATED", "VERDICT_OVERLOADED", "VERDICT_OUTDATED_OVERLOADED",
    "VERDICT_DEMOTED"
  ].includes(verdict);
}

function verdict(decision, host) {
  const text = word("Decision.Verdict", host.verdict);
  if (host.host === decision.chosenHost) {
    return element("strong", null, state("good", "selected"));
  }
  return state({ VERDICT_ELIGIBLE: "good", VERDICT_DEMOTED: "warning" }[host.verdict] ?? "notice", text);
}
