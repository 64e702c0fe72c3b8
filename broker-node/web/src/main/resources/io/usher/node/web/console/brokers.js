// The brokers of the site with their role and lag, and the tokens with which machines can join.
import { ask, now } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, burden, card, element, heading, remark, state, table } from "./dom.js";
import { leadership } from "./health.js";
import { addMachine, revoke } from "./join.js";
import { bytes, count, dayAndTime, id, plain, span, word } from "./words.js";

const FIT = ["ROLE_PRIMARY", "ROLE_SECONDARY", "ROLE_STANDBY"];

const COLUMNS = [
  { head: "Broker", cell: (broker) => broker.broker },
  { head: "Role", cell: role },
  { head: "Address", kind: "wide", cell: (broker) => broker.apiAddress },
  { head: "Version", kind: "wide", cell: (broker) => broker.version || "–" },
  { head: "Uptime", kind: "number wide", cell: (broker) => broker.error ? "–" : span(broker.uptime ?? 0) },
  { head: "Lag", kind: "number", cell: (broker) => broker.error ? "–" : burden(broker.lag) },
  {
    head: "Last contact", kind: "number wide",
    cell: (broker) => broker.lastContact === null ? "–" : ago(broker.lastContact)
  },
  { head: "Free disk space", kind: "number", cell: (broker) => broker.error ? "–" : bytes(broker.diskFreeBytes) }
];

const TOKENS = [
  {
    head: "Purpose",
    cell: ({ purpose, user, pool }) => [plain(purpose, "PURPOSE_"), " ", bdi(pool ? `in ${id(pool)}` : user)]
  },
  { head: "Used", kind: "number", cell: ({ useCount, maxUses }) => [count(useCount), maxUses > 0 && ` of ${maxUses}`] },
  { head: "Expires", cell: (token) => dayAndTime(token.expireTime) },
  { head: "ID", kind: "wide", cell: (token) => element("small", null, id(token.name)) }
];

export async function read() {
  const { joinTokens } = await ask("EnrollmentService/ListJoinTokens", { pageSize: 1000 });
  return joinTokens.filter((token) => token.expireTime > now() && token.useCount < (token.maxUses || Infinity));
}

export function show(tokens, { status }) {
  const promotion = offers("BrokerService/PromoteBroker",
    ({ broker, role }) => role === "ROLE_SECONDARY" && offer("Make primary", promote(broker)));
  const revocation = offers("EnrollmentService/RevokeJoinToken", (token) => offer("Revoke", revoke(token)));
  return [
    heading("Brokers",
      offer("Add a gateway", addMachine("gateway")), offer("Add a broker", addMachine("broker"), "primary")),
    remark(leadership(status)),
    element("div", { class: "card" },
      table("Brokers", [...COLUMNS, promotion], status.brokers, ({ broker }) => broker)),
    tokens.length > 0 && card("Join tokens", table("Join tokens", [...TOKENS, revocation], tokens, ({ name }) => name))
  ];
}

// A change, see dialog.js.
export function promote(broker) {
  return {
    title: `Make ${broker} the primary`, verb: "Make primary", method: "BrokerService/PromoteBroker", hasNoDryRun: true,
    about: "Logons pause briefly; sessions keep running. If the broker cannot take over, the primary does not change.",
    done: `${broker} is now the primary.`,
    request: () => ({ name: `brokers/${broker}` }),
    command: () => ["broker", "promote", broker]
  };
}

function role(broker) {
  if (broker.error) {
    return state("bad", word("BrokerStatus.Role", "ROLE_UNSPECIFIED"));
  }
  const name = word("BrokerStatus.Role", broker.role);
  return state(FIT.includes(broker.role) ? "good" : "warning",
    broker.role === "ROLE_PRIMARY" ? element("strong", null, name) : name);
}

// Heartbeats come several times a second, so shorter times mean nothing.
function ago(seconds) {
  return seconds < 1 ? "now" : `${span(seconds)} ago`;
}
