// What the console makes of a broker's answers. ConsoleAnswersTest runs this with Node, beside the console's scripts.
import assert from "node:assert/strict";
import { explained } from "./decision.js";
import { groupsOf } from "./access-form.js";
import { find } from "./search.js";
import { weeks } from "./usage.js";
import { leadership, troubles } from "./health.js";

// What a browser has and the scripts use.
const BROWSER = {
  location: { hash: "" },
  addEventListener: () => {},
  sessionStorage: { getItem: () => null },
  fetch: async (address, { body }) => answer(address.slice(address.indexOf("/") + 1), JSON.parse(body))
};
for (const [name, value] of Object.entries(BROWSER)) {
  Object.defineProperty(globalThis, name, { value, configurable: true });
}

// The users 4711-12, s-1-2 and 0042-12 have a session each, and there is the decision 41-0.
function answer(method, { name, user, host, ...request }) {
  if (method === "ListResources") {
    const first = Number(request.pageToken);
    const resources = Array.from({ length: Math.min(28, 446 - first) }, (_, n) => ({ name: `resources/r${first + n}` }));
    return new Response(JSON.stringify({ resources, nextPageToken: first + 28 < 446 ? `${first + 28}` : "" }));
  }
  if (method === "GetHost" && name === "hosts/h7") {
    return new Response(JSON.stringify({ host: { name, pool: "pools/office", sessionCount: 1 } }));
  }
  if (method === "ListSessions" && host) {
    return new Response(JSON.stringify({ sessions: [{ name: "sessions/s-8-0", user: "erna", host }] }));
  }
  if (method === "ExplainDecision" && name === "decisions/41-0") {
    return new Response(JSON.stringify({ decision: { name } }));
  }
  if (method.startsWith("List")) {
    const isThere = method === "ListSessions" && ["4711-12", "s-1-2", "0042-12"].includes(user);
    return new Response(JSON.stringify(isThere ? { sessions: [{ name: "sessions/s-9-0", user }] } : {}));
  }
  // No id begins with a zero.
  const code = name.includes("/0") ? "invalid_argument" : "not_found";
  return new Response(JSON.stringify({ code, message: name }), { status: code === "not_found" ? 404 : 400 });
}

const hours = Array.from({ length: 400 }, (unused, hour) => hour);
assert.deepEqual(weeks(hours).map((week) => [week[0], week.at(-1)]), [[232, 399], [64, 231], [0, 63]]);

const staff = { kind: "KIND_GROUP", objects: ["staff"] };
const ruled = (...criteria) =>
  ({ filterRules: [{ effect: "FILTER_EFFECT_ALLOW", criteria }], defaultEffect: "FILTER_EFFECT_DENY" });
assert.deepEqual(groupsOf(ruled(staff)), ["staff"]);
const closed = { ...ruled(), filterRules: [] };
for (const more of [ruled(), ruled({ ...staff, negated: true }), ruled(staff, staff), closed]) {
  assert.equal(groupsOf(more), null, "the form leaves rules alone that it cannot show");
}

for (const user of ["4711-12", "s-1-2", "0042-12"]) {
  const found = await find(user, "");
  assert.deepEqual(found.sessions.map((session) => session.user), [user], "a user whose name looks like an id");
}
assert.equal((await find("41-0", "")).decision.name, "decisions/41-0");
for (const unknown of ["42-0", "s-42-0"]) {
  const found = await find(unknown, "");
  assert.deepEqual([found.isUser, found.sessions, found.decision], [undefined, [], undefined], "an id of nothing");
}

const host = await find("h7", "");
assert.equal(host.host.name, "hosts/h7", "a host is found by its name");
assert.deepEqual(host.sessions.map((session) => session.user), ["erna"], "with whom it serves");

function site(hasQuorum, ...brokers) {
  return {
    header: { broker: "b1", logTime: null }, hasQuorum, featureLevel: 1, attainableFeatureLevel: 1, warnings: [],
    brokers: brokers.map(([broker, role, primary]) => ({ broker, role, primary, error: "", lag: 0, warnings: [] }))
  };
}

const B1 = ["b1", "ROLE_PRIMARY", "b1"];
const B2 = ["b2", "ROLE_SECONDARY", "b1"];

const well = site(true, B1, B2, ["b3", "ROLE_STANDBY", "b1"]);
assert.equal(leadership(well), "Primary: b1. Secondaries: b2 and b3.");
assert.deepEqual(troubles(well, []), []);

const cutOff = site(true, B1, B2, ["b3", "ROLE_SECONDARY", ""]);
assert.equal(leadership(cutOff), "Primary: b1. Secondary: b2.");
assert.deepEqual(troubles(cutOff, []), [{ level: "warning", text: "Broker b3 is not connected to a primary." }]);

const leaderless = site(false, ["b1", "ROLE_SECONDARY", ""], ["b2", "ROLE_SECONDARY", ""]);
assert.deepEqual(troubles(leaderless, []).map(({ level }) => level), ["bad"], "said once, not of each broker");

const packed = {
  name: "pools/office", hostCount: 3, openHostCount: 0, lostHostCount: 0, offHostCount: 3, startingHostCount: 0,
  failedHostCount: 0, unhealthyHostCount: 0, freeSeatCount: 0, waitingCount: 0, minOpenHosts: 0
};
const problems = (changes) => troubles(well, [{ ...packed, ...changes }]).map(({ text }) => text);
assert.deepEqual(problems({}), [], "hosts that are off are no problem");
assert.deepEqual(problems({ openHostCount: 1, offHostCount: 2 }), [], "nor is a full host beside them");
assert.deepEqual(problems({ offHostCount: 2, startingHostCount: 1, waitingCount: 2 }), []);
assert.deepEqual(problems({ waitingCount: 2 }), ["Pool office: no open hosts and 2 waiting."], "unless none starts");
assert.deepEqual(problems({ offHostCount: 2, failedHostCount: 1 }), ["Pool office: 1 host failed to start or stop."]);
assert.deepEqual(problems({ offHostCount: 2, unhealthyHostCount: 1 }), ["Pool office: 1 host unhealthy."]);

// As much of a page as a sentence needs.
class Part {
  constructor(tag, text = "") {
    Object.assign(this, { tag, text, parts: [] });
  }
  setAttribute() {}
  append(...parts) {
    this.parts.push(...parts);
  }
  find(tag) {
    return [...this.tag === tag ? [this] : [], ...this.parts.flatMap((part) => part.find(tag))];
  }
}
globalThis.Node = Part;
globalThis.document = { createElement: (tag) => new Part(tag), createTextNode: (text) => new Part("text", text) };

const turning = "\u202eanna";
const sentence = explained({
  user: turning, resource: "resources/office", chosenHost: "hosts/h1", decisionTime: 0, rule: "RULE_PLACED",
  filters: [], limits: [], counts: [], pools: [], labels: [], candidates: [], method: ""
}).filter((part) => part instanceof Part);
const names = sentence.flatMap((part) => part.find("bdi")).flatMap((part) => part.find("text"));
assert.deepEqual(names.map(({ text }) => text), [turning], "a name that turns nothing round but itself");

const denial = explained({
  user: "anna", resource: "resources/office", chosenHost: "", decisionTime: 0, rule: "RULE_ACCESS_DENIED",
  filters: [{ owner: "resources/office", ruleId: "no-guests", effect: "FILTER_EFFECT_DENY", unknown: ["KIND_GROUP"] }],
  limits: [], counts: [], pools: [], labels: [], candidates: [], method: ""
}).filter((part) => part instanceof Part).flatMap((part) => part.find("text"));
assert.match(denial.map(({ text }) => text).join(""), /no-guests.*Unknown, which counts against the user: the user's groups/);

// Large icons make the pages of resources short.
const published = await import("./resources.js");
const listed = await published.read({}, {});
assert.equal(listed.resources.length, 446);
assert.equal(listed.hasMore, false);
assert.equal(await published.read({}, {}, listed), listed);
