// The page of a user, a host, a session or a decision: what there is, why, and what the help desk can do about it.
import { chosen, link } from "./address.js";
import { ask } from "./api.js";
import { explained } from "./decision.js";
import { bdi, card, element, heading, state, table } from "./dom.js";
import { summary } from "./found-summary.js";
import { historyCard, readHistory } from "./history.js";
import { hostHeading } from "./host-page.js";
import { hostUsageCard, readHostUsage } from "./host-usage.js";
import { failedLaunchesCard } from "./launches.js";
import { lookUp } from "./look-up.js";
import { pager } from "./paging.js";
import { powerFailure, readFailedHosts } from "./power.js";
import { prospectCards, readProspects } from "./prospects.js";
import { queueCard } from "./queue.js";
import { factorCard } from "./second-factor.js";
import { sessionTable } from "./session-rows.js";
import { readSignIns, shadowCard, signInCard, signInProblem } from "./sign-ins.js";
import { readSimilar, similarCard, unlessMistyped } from "./similar.js";
import { clock, id, word } from "./words.js";

const LATEST_ACTIONS = 5;

const ACTIONS = [
  { head: "Action", cell: (action) => word("Action.Kind", action.kind) },
  { head: "User", cell: (action) => bdi(action.user || "–") },
  { head: "Status", cell: outcome },
  { head: "Time", cell: (action) => clock(action.stateTime) }
];

export async function read(choice, site, before) {
  const found = await lookUp(choice);
  const about = found.host ? { host: found.host.name }
    : found.isUser ? { user: found.sought } : found.sessions[0] && { session: found.sessions[0].name };
  const [asked, prospects, attempts, similar, failedHosts, usage] = await Promise.all([
    about && ask("ActionService/ListActions", { ...about, pageSize: 1000 }),
    found.isUser && readProspects(found, choice.trial, before?.prospects),
    found.isUser && readSignIns(found.sought),
    found.isUser && found.sessions.length === 0 && readSimilar(found.sought),
    found.isUser ? readFailedHosts(found) : [],
    found.host && readHostUsage(found.host)
  ]);
  const actions = asked?.actions.slice(-LATEST_ACTIONS).reverse() ?? [];
  const history = found.host && await readHistory(found.host.name, before?.history);
  return { ...found, history, prospects, attempts, similar, failedHosts, usage, actions };
}

export function show(found, { pools }, choice) {
  const { host, sessions, decision, actions } = found;
  return [
    host ? [hostHeading(host, pools), historyCard(found.history)] : heading(bdi(found.sought)),
    !host && element("p", null, signInProblem(found.attempts), summary(found)),
    found.failedHosts.map(powerFailure),
    found.similar && similarCard(found.similar),
    unlessMistyped(found, [
      (sessions.length > 0 || choice.page) && card("Sessions",
        host && pager("session", { shown: sessions.length, next: found.next, total: host.sessionCount }, choice),
        sessionTable(sessions, host ? "Host" : found.isUser && "User")),
      found.usage && hostUsageCard(found.usage, host.name),
      found.attempts && [signInCard(found.attempts, found.sought), shadowCard(found.attempts)],
      found.attempts && factorCard(found.attempts.factors, found.sought),
      failedLaunchesCard([...sessions, ...found.failed ?? [], ...decision ? [decision] : []], !found.isUser),
      found.waiting.length > 0 && queueCard(found.waiting),
      actions.length > 0 && card("Recent actions", table("Recent actions", ACTIONS, actions, ({ name }) => name)),
      decision && card(decision.chosenHost ? `Why ${id(decision.chosenHost)}?` : "Why no session?",
        explained(decision), found.decisions.length > 1 && earlier(found)),
      found.prospects && prospectCards(found.prospects, found.sought)
    ])
  ];
}

function outcome(action) {
  const level = { STATE_DONE: "good", STATE_FAILED: "bad", STATE_TIMED_OUT: "warning" }[action.state] ?? "notice";
  return state(level, [word("Action.State", action.state), action.reason && [": ", bdi(action.reason)]]);
}

function earlier(found) {
  const columns = [
    { head: "Time", cell: (decision) => element("a", {
      href: link({ view: chosen().view, find: found.sought, decision: id(decision.name) }),
      "aria-current": decision === found.decision ? "true" : null
    }, clock(decision.decisionTime)) },
    { head: "Resource", cell: (decision) => id(decision.resource) },
    { head: "Host", cell: (decision) => id(decision.chosenHost) || "no session" },
    { head: "Reason", kind: "wide", cell: (decision) => word("Assignment.Rule", decision.rule) }
  ];
  return [
    element("h3", null, "Recent requests"),
    table("Recent requests", columns, found.decisions, (decision) => decision.name)
  ];
}
