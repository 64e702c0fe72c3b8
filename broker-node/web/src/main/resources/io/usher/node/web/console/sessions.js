// All sessions, a page at a time.
import { element, heading, remark } from "./dom.js";
import { PAGE, pager, selectFilter, textFilter } from "./paging.js";
import { readSessions, sessionTable } from "./session-rows.js";
import { WORDS, id } from "./words.js";

/** @typedef {import("./paging.js").Choice} Choice */

const STATES = Object.entries(WORDS["Session.State"]).filter(([state]) => !/UNSPECIFIED|ENDED/.test(state));

/** @param {Choice} choice */
export function read({ named, pool, only, page }) {
  const state = STATES.find(([known]) => known === only)?.[0];
  return readSessions({ userContains: named.trim(), pool: pool && `pools/${pool}`, state }, PAGE, page);
}

/**
 * @param {Awaited<ReturnType<typeof read>>} listed
 * @param {{ pools: { name: string, sessionCount: number }[], hasMorePools: boolean }} site
 * @param {Choice} choice
 */
export function show({ sessions, next }, { pools, hasMorePools }, choice) {
  // Pools count their sessions, but not by user or state.
  const total = choice.named || choice.only || hasMorePools ? undefined : pools
    .filter(({ name }) => !choice.pool || id(name) === choice.pool).reduce((sum, pool) => sum + pool.sessionCount, 0);
  return [
    heading("Sessions"),
    element("section", { class: "card", "aria-label": "Sessions", "data-key": "sessions" },
      element("div", { class: "filters" },
        textFilter("User contains", choice),
        selectFilter("Pool", "pool", [["", "All"], ...pools.map(({ name }) => [id(name), id(name)])], choice),
        selectFilter("State", "only", [["", "All"], ...STATES], choice)),
      pager("session", { shown: sessions.length, next, total }, choice),
      sessions.length > 0 ? sessionTable(sessions) : remark(next ? "No sessions match so far." : "No sessions match."))
  ];
}
