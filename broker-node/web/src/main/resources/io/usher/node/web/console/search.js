// Finds users, sessions, hosts and decisions by a name or an id.
import { askActivity } from "./activity.js";
import { ask, present } from "./api.js";
import { PAGE as SHOWN } from "./paging.js";
import { readSessions } from "./session-rows.js";
import { id } from "./words.js";

const SESSION = /^(sessions\/)?s-\d+-\d+$/;
const DECISION = /^(decisions\/)?\d+-\d+$/;

// Brokers keep 4096 decisions.
const MOST_PAGES = 5;
const PAGE = 1000;

const LATEST = 8;

// Reads everything about the search text; chosen is the decision to explain, empty for the latest, and page
// the token of a page of a host's sessions.
export async function find(sought, chosen, page) {
  const host = sought.startsWith("hosts/") && await findHost(sought, page);
  if (host) {
    return host;
  }
  const named = await findNamed(sought);
  if (named && isKnown(named)) {
    return named;
  }
  // Names of users may look like ids, too.
  const ofUser = await findUser(sought, chosen);
  if (isKnown(ofUser)) {
    return ofUser;
  }
  return await findHost(sought, page) ?? named ?? ofUser;
}

// The host of this name with its sessions; null where there is none.
async function findHost(sought, page) {
  const name = `hosts/${id(sought)}`;
  const found = await present(ask("HostService/GetHost", { name }));
  if (!found) {
    return null;
  }
  return { sought, host: found.host, ...await readSessions({ host: name }, SHOWN, page), waiting: [], decisions: [] };
}

function isKnown({ sessions, waiting, decision }) {
  return sessions.length > 0 || waiting.length > 0 || Boolean(decision);
}

// The session or decision of this id; null for what does not look like one.
async function findNamed(sought) {
  if (SESSION.test(sought)) {
    const name = `sessions/${id(sought)}`;
    const [found, why] = await Promise.all([
      present(ask("SessionService/GetSession", { name })),
      present(askActivity("DecisionService/ExplainDecision", { name }))
    ]);
    return { sought, sessions: found ? [found.session] : [], waiting: [], decisions: [], decision: why?.decision };
  }
  if (DECISION.test(sought)) {
    const why = await present(askActivity("DecisionService/ExplainDecision", { name: `decisions/${id(sought)}` }));
    return { sought, sessions: [], waiting: [], decisions: [], decision: why?.decision };
  }
  return null;
}

export async function findUser(sought, chosen) {
  const [listed, queued, { decisions, failed }] = await Promise.all([
    ask("SessionService/ListSessions", { user: sought, pageSize: 100 }),
    ask("QueueService/ListQueueEntries", { user: sought, pageSize: 100 }),
    latestDecisions(sought)
  ]);
  const decision = decisions.find(({ name }) => id(name) === chosen) ?? decisions[0];
  return { sought, isUser: true, sessions: listed.sessions, waiting: queued.queueEntries, decisions, decision, failed };
}

// The latest first; the broker lists them the other way round.
async function latestDecisions(user) {
  let pageToken = "";
  let latest = [];
  let failed = [];
  for (let page = 0; page < MOST_PAGES; page++) {
    const listed = await askActivity("DecisionService/ListDecisions", { user, pageSize: PAGE, pageToken });
    latest = [...latest, ...listed.decisions].slice(-LATEST);
    failed = [...failed, ...listed.decisions.filter(({ launchFailure }) => launchFailure.fence)].slice(-LATEST);
    pageToken = listed.nextPageToken;
    if (!pageToken) {
      break;
    }
  }
  return { decisions: latest.reverse(), failed };
}
