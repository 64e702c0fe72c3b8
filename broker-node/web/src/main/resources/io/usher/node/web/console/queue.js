// Lists the users who wait for a seat.
import { link } from "./address.js";
import { now } from "./api.js";
import { cancelWait } from "./assist.js";
import { offer, offers } from "./dialog.js";
import { bdi, card, element, remark, table } from "./dom.js";
import { count, id, span } from "./words.js";

const FEW = 15;

const COLUMNS = [
  { head: "User", cell: (entry) => element("a", { href: link({ find: entry.user }) }, bdi(entry.user)) },
  { head: "Resource", cell: (entry) => id(entry.resource) },
  { head: "Position", kind: "number", cell: (entry) => count(entry.position) },
  { head: "Wait time", kind: "number", cell: (entry) => span(waits(entry)) },
  { head: "Time left", kind: "number wide", cell: (entry) => span((entry.deadline - now()) / 1000) }
];

// The first users; more tells whether the queue has further ones.
export function queueCard(entries, more) {
  const shown = entries.slice(0, FEW);
  const others = entries.length - shown.length;
  const buttons = offers("QueueService/CancelQueueEntry", (entry) => offer("Remove", cancelWait(entry)));
  return card("Queue",
    table("Waiting users", [...COLUMNS, buttons], shown, (entry) => entry.name),
    others > 0 && remark(`${more ? "Over " : ""}${count(others)} more waiting.`));
}

function waits(entry) {
  return (now() - entry.enterTime) / 1000;
}
