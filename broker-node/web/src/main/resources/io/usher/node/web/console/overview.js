// The first page: the site's problems, users who wait or were turned away, its pools, and how full it was.
import { ask } from "./api.js";
import { element } from "./dom.js";
import { pager } from "./paging.js";
import { poolCard } from "./pools.js";
import { queueCard } from "./queue.js";
import { readTurnedAway, turnedAwayCard } from "./turned-away.js";
import { readUsage, usageCard } from "./usage.js";
import { verdict } from "./verdict.js";
import { readWelcome, welcome } from "./welcome.js";
import { count } from "./words.js";

const WAITING_SHOWN = 15;

export async function read(choice, site, before) {
  const [queue, beginning, usage, turnedAway] = await Promise.all([
    ask("QueueService/ListQueueEntries", { pageSize: WAITING_SHOWN, pageToken: choice.page }), readWelcome(site),
    readUsage("", before?.usage), readTurnedAway(before?.turnedAway)
  ]);
  return { queue, beginning, usage, turnedAway };
}

export function show({ queue, beginning, usage, turnedAway }, site, choice, redraw) {
  const page = { shown: queue.queueEntries.length, next: queue.nextPageToken, total: queue.siteEntryCount };
  return [
    beginning ? welcome(beginning, site) : [verdict(site), totals(site.pools, queue.siteEntryCount)],
    turnedAwayCard(turnedAway),
    (page.shown > 0 || choice.page) && queueCard(queue.queueEntries, pager("request", page, choice)),
    site.pools.length > 0 && poolCard(site, redraw),
    !beginning && usageCard(usage)
  ];
}

// A user may wait for several pools, so their figures do not add up to the number who wait.
function totals(pools, waiting) {
  const total = (field) => count(pools.reduce((sum, pool) => sum + pool[field], 0));
  const figure = (name, ...value) =>
    element("div", { class: "card" }, element("dt", null, name), element("dd", null, value));
  return element("dl", { class: "totals" },
    figure("Sessions", total("sessionCount")),
    figure("Waiting", count(waiting)),
    figure("Free seats", total("freeSeatCount")),
    figure("Open hosts", total("openHostCount"), element("small", null, ` of ${total("hostCount")}`)));
}
