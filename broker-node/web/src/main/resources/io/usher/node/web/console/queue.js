// Lists the users who wait for a seat.
import { link } from "./address.js";
import { now } from "./api.js";
import { cancelWait } from "./assist.js";
import { offer, offers } from "./dialog.js";
import { card, element, table } from "./dom.js";
import { userLink } from "./user-link.js";
import { count, id, span } from "./words.js";

const COLUMNS = [
  { head: "User", cell: (entry) => userLink(entry.user) },
  { head: "Resource", cell: (entry) => id(entry.resource) },
  { head: "Position", kind: "number", cell: (entry) => count(entry.position) },
  { head: "Waiting for", cell: awaited },
  { head: "Wait time", kind: "number", cell: (entry) => span(waits(entry)) },
  { head: "Time left", kind: "number wide", cell: (entry) => span((entry.deadline - now()) / 1000) }
];

// The pager is for a queue that has more than these entries.
export function queueCard(entries, pager) {
  const buttons = offers("QueueService/CancelQueueEntry", (entry) => offer("Remove", cancelWait(entry)));
  return card("Queue", pager, table("Waiting users", [...COLUMNS, buttons], entries, (entry) => entry.name));
}

function awaited({ startingHost, failedHost }) {
  const host = startingHost || failedHost;
  return host ? [element("a", { href: link({ find: host }) }, id(host)), startingHost ? " to start" : " (failed)"]
    : "a seat";
}

function waits(entry) {
  return (now() - entry.enterTime) / 1000;
}
