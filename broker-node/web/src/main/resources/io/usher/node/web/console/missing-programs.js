// Finds published applications whose program hosts do not have.
import { ask, now } from "./api.js";
import { may } from "./caller.js";
import { state } from "./dom.js";
import { count, many } from "./words.js";

/** @typedef {{name: string, etag: string, state: string, commandLine: string, kind: string}} Application */
/** @typedef {Application & {pools: string[], requiredLabels: object[]}} Resource */
/** @typedef {{level: string, text: string}} Problem */

// A check asks every host of a pool, so checks run one at a time, and only a few for each refresh of the page.
const MAX_CHECKS = 10;
const MAX_AGE = 60_000;

/** @type {Map<string, {time: number, problem: Problem | null}>} */
let results = new Map();
let isChecking = false;

/** @param {Resource} resource */
const keyOf = ({ name, etag }) => `${name} ${etag}`;

/**
 * Repeats the oldest checks. The page need not wait: its next refresh shows the results.
 * @param {Resource[]} resources
 */
export async function checkPrograms(resources) {
  if (isChecking || !may("ApplicationService/CheckApplication")) {
    return;
  }
  const current = new Set(resources.map(keyOf));
  results = new Map([...results].filter(([key]) => current.has(key)));
  const checkedAt = (/** @type {Resource} */ resource) => results.get(keyOf(resource))?.time ?? 0;
  const due = resources
    .filter((resource) => resource.kind === "KIND_APPLICATION" && resource.state === "STATE_ENABLED")
    .filter((resource) => now() - checkedAt(resource) > MAX_AGE)
    .sort((one, other) => checkedAt(one) - checkedAt(other));
  isChecking = true;
  for (const resource of due.slice(0, MAX_CHECKS)) {
    results.set(keyOf(resource), { time: now(), problem: await check(resource) });
  }
  isChecking = false;
}

/**
 * Returns what to show instead of the resource's state, if anything.
 * @param {Resource} resource
 */
export function programProblem(resource) {
  const problem = results.get(keyOf(resource))?.problem;
  return problem && state(problem.level, problem.text);
}

/**
 * @param {Resource} resource
 * @returns {Promise<Problem | null>}
 */
function check({ pools, commandLine, requiredLabels }) {
  return ask("ApplicationService/CheckApplication", { pools, commandLine, requiredLabels }).then(
    ({ missingHosts, answeredHostCount }) => missingHosts.count === 0 ? null : {
      level: missingHosts.count === answeredHostCount ? "bad" : "warning",
      text: `not installed on ${count(missingHosts.count)} of ${many(answeredHostCount, "host")}`
    },
    (failure) => ({ level: "notice", text: `enabled, but not checked: ${failure.message}` }));
}
