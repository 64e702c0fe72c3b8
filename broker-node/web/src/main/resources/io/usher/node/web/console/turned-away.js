// The latest users who could not sign in or got no session, for the overview.
import { link } from "./address.js";
import { now } from "./api.js";
import { card, element, table } from "./dom.js";
import { EVENT_COLUMNS } from "./report-rows.js";
import { FAILURES, latestEvents } from "./sign-ins.js";

/** @typedef {import("./report-rows.js").AccessEvent} AccessEvent */
/** @typedef {{ events: AccessEvent[], time: number }} TurnedAway */

const HOUR = 3_600_000;
const LATEST = 5;
/** Milliseconds. The broker reads files for this, so it is not asked at every refresh. */
const KEPT = 30_000;

/** @param {TurnedAway} [before] the last result */
export async function readTurnedAway(before) {
  if (before && now() - before.time < KEPT) {
    return before;
  }
  return { events: await latestEvents({ kinds: FAILURES }, HOUR, LATEST) ?? [], time: now() };
}

/** @param {TurnedAway} turnedAway */
export function turnedAwayCard({ events }) {
  const columns = ["User", "Event", "Detail", "Resource", "Time"]
    .map((wanted) => EVENT_COLUMNS.find(({ head }) => head === wanted));
  return events.length > 0 && card("Turned away in the last hour",
    table("Turned away", columns, events, (/** @type {AccessEvent} */ { position }) => position),
    element("p", null, element("a", { href: link({ view: "reports", only: "failures" }) }, "All failures")));
}
