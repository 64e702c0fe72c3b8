// The first page: the health of the site, its pools, its queue, and how full it was.
import { ask } from "./api.js";
import { element } from "./dom.js";
import { poolCard } from "./pools.js";
import { queueCard } from "./queue.js";
import { readUsage, usageCard } from "./usage.js";
import { verdict } from "./verdict.js";
import { readWelcome, welcome } from "./welcome.js";
import { count } from "./words.js";

export async function read(choice, site, before) {
  const [queue, beginning, usage] = await Promise.all([
    ask("QueueService/ListQueueEntries", { pageSize: 100 }), readWelcome(site), readUsage("", before?.usage)
  ]);
  return { queue, beginning, usage };
}

export function show({ queue, beginning, usage }, site, choice, redraw) {
  return [
    beginning ? welcome(beginning, site) : [verdict(site), totals(site.pools)],
    site.pools.length > 0 && poolCard(site, redraw),
    queue.queueEntries.length > 0 && queueCard(queue.queueEntries, queue.nextPageToken !== ""),
    !beginning && usageCard(usage)
  ];
}

function totals(pools) {
  const total = (field) => count(pools.reduce((sum, pool) => sum + pool[field], 0));
  const figure = (name, ...value) =>
    element("div", { class: "card" }, element("dt", null, name), element("dd", null, value));
  return element("dl", { class: "totals" },
    figure("Sessions", total("sessionCount")),
    figure("Free seats", total("freeSeatCount")),
    figure("Open hosts", total("openHostCount"), element("small", null, ` of ${total("hostCount")}`)),
    figure("Waiting", total("waitingCount")));
}
