// The first page: the health of the site, its pools and its queue.
import { ask } from "./api.js";
import { element } from "./dom.js";
import { poolCard } from "./pools.js";
import { queueCard } from "./queue.js";
import { verdict } from "./verdict.js";
import { readWelcome, welcome } from "./welcome.js";
import { count } from "./words.js";

export async function read(choice, site, before) {
  const [queue, beginning] = await Promise.all([
    ask("QueueService/ListQueueEntries", { pageSize: 100 }), readWelcome(site)
  ]);
  return { queue, beginning };
}

export function show({ queue, beginning }, site, choice, redraw) {
  return [
    beginning ? welcome(beginning, site) : [verdict(site), totals(site.pools)],
    site.pools.length > 0 && poolCard(site, redraw),
    queue.queueEntries.length > 0 && queueCard(queue.queueEntries, queue.nextPageToken !== "")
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
    figure("Places in queues", total("waitingCount")));
}
