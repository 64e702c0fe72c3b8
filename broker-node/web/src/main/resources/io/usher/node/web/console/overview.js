// The first page: the site's problems, users who wait or were turned away, its pools, and how full it was.
import { ask } from "./api.js";
import { checklist, readChecklist } from "./checklist.js";
import { historyCard, readHistory } from "./history.js";
import { pager } from "./paging.js";
import { poolCard } from "./pools.js";
import { queueCard } from "./queue.js";
import { totals } from "./totals.js";
import { readTurnedAway, turnedAwayCard } from "./turned-away.js";
import { readUsage, usageCard } from "./usage.js";
import { verdict } from "./verdict.js";
import { readWelcome, welcome } from "./welcome.js";

const WAITING_SHOWN = 15;

export async function read(choice, site, before) {
  const [queue, beginning, usage, history, turnedAway, setup] = await Promise.all([
    ask("QueueService/ListQueueEntries", { pageSize: WAITING_SHOWN, pageToken: choice.page }), readWelcome(site),
    readUsage("", before?.usage), readHistory("", before?.history), readTurnedAway(before?.turnedAway),
    readChecklist(site)
  ]);
  return { queue, beginning, usage, history, turnedAway, setup };
}

export function show({ queue, beginning, usage, history, turnedAway, setup }, site, choice, redraw) {
  const page = { shown: queue.queueEntries.length, next: queue.nextPageToken, total: queue.siteEntryCount };
  return [
    beginning ? welcome(beginning, site) : [verdict(site), totals(site.pools, queue.siteEntryCount)],
    checklist(setup, site),
    !beginning && historyCard(history),
    turnedAwayCard(turnedAway),
    (page.shown > 0 || choice.page) && queueCard(queue.queueEntries, pager("request", page, choice)),
    site.pools.length > 0 && poolCard(site, redraw),
    !beginning && usageCard(usage)
  ];
}
