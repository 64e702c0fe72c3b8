// Lists the pools with their load, those with problems first.
import { link } from "./address.js";
import { offer, offers } from "./dialog.js";
import { actions, bar, burden, card, element, remark, state, table } from "./dom.js";
import { drain, newPool, open } from "./drain.js";
import { hasReserve, rank, remarks } from "./health.js";
import { count, id, percent } from "./words.js";

// Rows that are shown at first.
const FEW = 25;

const COLUMNS = [
  { head: "Pool", cell: (pool) => element("a", { href: link({ pool: id(pool.name) }) }, id(pool.name)) },
  { head: "In use", kind: "level", cell: (pool) => [bar(share(pool), fullness(pool)), inUse(pool)] },
  { head: "Sessions", kind: "number wide", cell: (pool) => count(pool.sessionCount) },
  { head: "Free", kind: "number", cell: (pool) => count(pool.freeSeatCount) },
  { head: "Waiting", kind: "number wide", cell: (pool) => burden(pool.waitingCount) },
  {
    head: "Open hosts", kind: "number wide",
    cell: (pool) => `${count(pool.openHostCount)} of ${count(pool.hostCount)}`
  },
  { head: "State", cell: (pool) => remarked(pool) }
];

let filter = "";
let showsAll = false;

// The pools of the site; redraw is called when the user selects others.
export function poolCard({ pools, hasMorePools }, redraw) {
  const sorted = pools.filter((pool) => id(pool.name).includes(filter)).sort(byNeed);
  const shown = showsAll ? sorted : sorted.slice(0, FEW);
  const hidden = sorted.length - shown.length;
  const oninput = ({ target }) => {
    filter = target.value.trim().toLowerCase();
    redraw();
  };
  const onclick = () => {
    showsAll = true;
    redraw();
  };
  return card("Pools",
    actions(offer("New pool", newPool())),
    (pools.length > FEW || filter !== "") && element("div", { class: "filters" },
      element("label", null, "Name contains", element("input", { type: "search", value: filter, oninput }))),
    table("Pools", [...COLUMNS, offers("PoolService/ControlPoolLogons", logonButtons)], shown, (pool) => pool.name),
    sorted.length === 0 && element("p", null, "No matching pools."),
    hidden > 0 && element("p", null, element("button", { type: "button", onclick }, `Show ${count(hidden)} more`)),
    hasMorePools && remark("The site has more pools than this page shows."));
}

// Whether a lost host is closed does not show in the figures of its pool.
export function logonButtons(pool) {
  return [
    pool.openHostCount + pool.lostHostCount + pool.offHostCount + pool.unhealthyHostCount > 0
      && offer("Drain", drain(pool.name, pool)),
    pool.openHostCount < pool.hostCount && offer("Enable", open(pool.name))
  ];
}

function byNeed(one, other) {
  return need(one) - need(other) || one.name.localeCompare(other.name);
}

function need(pool) {
  const worst = remarks(pool).find(({ level }) => level !== "notice");
  return worst ? rank(worst.level) : Number.MAX_SAFE_INTEGER;
}

// The used share of the seats on open hosts; 1 if no host is open or can be started.
function share(pool) {
  if (pool.openSeatCount === 0) {
    return hasReserve(pool) ? 0 : Math.sign(pool.hostCount);
  }
  return 1 - pool.freeSeatCount / pool.openSeatCount;
}

function inUse(pool) {
  return pool.hostCount === 0 ? "–" : percent(share(pool));
}

function fullness(pool) {
  return pool.hostCount > 0 && pool.freeSeatCount === 0 && !hasReserve(pool) ? "bad" : "";
}

export function remarked(pool) {
  const found = remarks(pool);
  return found.length === 0 ? state("good", "available") : found.map(({ level, text }) => state(level, text));
}
