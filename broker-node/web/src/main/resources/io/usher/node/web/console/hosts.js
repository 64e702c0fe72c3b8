// The hosts of the site or of one pool. The broker sorts and filters them, so the page holds a hundred of any number.
import { link } from "./address.js";
import { ask, now } from "./api.js";
import { message } from "./assist.js";
import { offer, offers } from "./dialog.js";
import { element, heading, remark, state, table } from "./dom.js";
import { historyCard, readHistory } from "./history.js";
import { hostButtons } from "./host-actions.js";
import { addWindowsHost } from "./host-forms.js";
import { logonTime, runningState } from "./host-health.js";
import { holdState } from "./host-hold.js";
import { cpu, memory, seats } from "./host-load.js";
import { addMachine } from "./join.js";
import { withMenu } from "./menu.js";
import { PAGE, pager, selectFilter, textFilter } from "./paging.js";
import { logonButtons, remarked } from "./pools.js";
import { isNotOn, powerState } from "./power.js";
import { readUsage, usageCard } from "./usage.js";
import { id, many, span, word } from "./words.js";

const ORDERS = new Map([
  ["trouble", "State"], ["name", "Name"], ["sessions", "Sessions"], ["cpu", "CPU"], ["memory", "Memory"]
]);

// What the choice "only" adds to the request.
const ONLY = new Map([
  ["lost", { state: "STATE_LOST" }], ["closed", { closedOnly: true }], ["off", { powerState: "STATE_OFF" }],
  ["failed", { powerState: "STATE_FAILED" }]
]);

const COLUMNS = [
  { head: "Host", order: "name", cell: (host) => element("a", { href: link({ find: host.name }) }, id(host.name)) },
  { head: "Pool", cell: (host) => element("a", { href: link({ pool: id(host.pool) }) }, id(host.pool)) },
  { head: "State", order: "trouble", cell: (host) => [condition(host), holdState(host)].flat() },
  { head: "Sessions", order: "sessions", kind: "level", cell: seats },
  { head: "CPU", order: "cpu", kind: "number", cell: cpu },
  { head: "Memory", order: "memory", kind: "number", cell: memory },
  { head: "Logon time", kind: "number wide", cell: logonTime }
];

export async function read(choice, site, before) {
  const hosts = ask("HostService/ListHosts", {
    pageSize: PAGE, pageToken: choice.page, pool: choice.pool && `pools/${choice.pool}`, ...ONLY.get(choice.only),
    idContains: choice.named.trim(), order: `ORDER_${orderOf(choice).toUpperCase()}`, lowestFirst: choice.lowest !== ""
  });
  const [listed, usage, history] = await Promise.all([
    hosts, choice.pool && readUsage(`pools/${choice.pool}`, before?.usage),
    choice.pool && readHistory(`pools/${choice.pool}`, before?.history)
  ]);
  return { listed, usage, history };
}

export function show({ listed, usage, history }, { pools }, choice) {
  const pool = pools.find(({ name }) => id(name) === choice.pool);
  const columns = COLUMNS.filter(({ head }) => head !== "Pool" || !choice.pool)
    .map((column) => ({ ...column, sort: column.order && sorting(column.order, choice) }));
  const buttons = offers("HostService/ControlHostLogons", (host) => hostButtons(host, pools));
  return [
    heading(choice.pool ? `Pool ${choice.pool}` : "Hosts", withMenu([
      pool && [logonButtons(pool), offer("Message", message({ pool: pool.name }))],
      pools.length > 0 && offer("Add a Windows host", addWindowsHost(pool ? [pool] : pools)),
      offer("Add a host", addMachine("host", pool ? [pool] : pools), !pool && "primary"),
      pool && element("a", { class: "button", href: link({ view: "pools" }) }, "Settings")
    ], 2)),
    pool && element("p", { "data-key": "pool" }, remarked(pool), element("bdi", { class: "remark" }, pool.description)),
    history && historyCard(history),
    element("section", { class: "card", "aria-label": "Hosts", "data-key": "hosts" },
      filters(choice, pools),
      pager("host", { shown: listed.hosts.length, next: listed.nextPageToken, total: listed.totalSize }, choice),
      listed.hosts.length > 0 && table("Hosts", [...columns, buttons], listed.hosts, (host) => host.name),
      listed.totalSize === 0 && !choice.named && !choice.only && remark("Hosts appear here after they join.")),
    usage && usageCard(usage)
  ];
}

// One host as a table of its own.
export function hostTable(host) {
  return table(`Host ${id(host.name)}`, COLUMNS, [host], () => host.name);
}

function orderOf({ order }) {
  return ORDERS.has(order) ? order : "trouble";
}

// The link to the first page of another selection.
function changed(choice, changes) {
  return link({ ...choice, view: "hosts", page: "", ...changes });
}

// A second click on a number turns its order round.
function sorting(order, choice) {
  const isChosen = order === orderOf(choice);
  const turns = isChosen && !choice.lowest && order !== "name";
  return {
    href: changed(choice, { order, lowest: turns ? "1" : "" }),
    direction: isChosen && (choice.lowest || order === "name" ? "ascending" : "descending")
  };
}

function filters(choice, pools) {
  return element("div", { class: "filters" },
    textFilter("Name contains", choice, 63),
    selectFilter("Pool", "pool", [["", "All"], ...pools.map(({ name }) => [id(name), id(name)])], choice),
    selectFilter("State", "only", [["", "All"], ["lost", "Lost"], ["closed", "Draining or disabled"],
      ["off", "Off"], ["failed", "Failed to start or stop"]], choice),
    // In a narrow place the table has no heads to click on.
    selectFilter("Sort by", "order", [...ORDERS], choice, "narrow"));
}

function condition(host) {
  if (isNotOn(host)) {
    const isClosed = host.logonControl !== "LOGON_CONTROL_ENABLED";
    return [powerState(host), isClosed && state("notice", word("LogonControl", host.logonControl))].filter(Boolean);
  }
  if (!isUp(host)) {
    return state("bad", `lost for ${span((now() - host.stateTime) / 1000)}`);
  }
  return [
    ...runningState(host),
    host.load?.draining && state("notice", "drained by its agent check"),
    host.failedLogons > 0 && state("warning", `${many(host.failedLogons, "failed logon")}`)
  ].filter(Boolean);
}

function isUp(host) {
  return host.state === "STATE_UP";
}
