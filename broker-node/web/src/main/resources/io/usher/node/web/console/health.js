// Finds the problems of the site in its figures, and describes them in sentences.
import { conditionTroubles } from "./conditions.js";
import { pausedRemark } from "./templates.js";
import { clock, count, id, many } from "./words.js";

// Log entries: a larger lag is more than a short pause.
const FAR_BEHIND = 1000;

const WORST_FIRST = ["bad", "warning", "notice"];

// The problems, the worst first: {level, text}, with the pool that they concern. Hosts that an administrator closed are
// no problem.
export function troubles(status, pools) {
  const found = [
    ...status.hasQuorum ? [] : [leaderless(status)],
    ...ofBrokers(status),
    ...conditionTroubles(status),
    ...pools.flatMap(ofPool)
  ];
  return found.sort((one, other) => rank(one.level) - rank(other.level));
}

// 0 for the worst.
export function rank(level) {
  return WORST_FIRST.indexOf(level);
}

// Names the primary and its followers in one sentence.
export function leadership(status) {
  const primary = status.brokers.find((broker) => broker.role === "ROLE_PRIMARY");
  if (!primary) {
    return "There is no primary.";
  }
  // A broker that answers need not follow: its API may be reached where its Raft port is not.
  const followers = status.brokers.filter((broker) => broker !== primary && broker.primary === primary.broker);
  const names = new Intl.ListFormat("en").format(followers.map((broker) => broker.broker));
  const following = names ? ` ${followers.length === 1 ? "Secondary" : "Secondaries"}: ${names}.` : "";
  return `Primary: ${primary.broker}.${following}`;
}

export function leaderless({ header }) {
  return {
    level: "bad",
    text: `${header.broker} cannot reach a majority of the brokers. Until it does, nothing can be changed and no `
      + `new session can start; existing sessions keep running.`
      + `${header.logTime && header.revision > 0 ? ` Showing data as of ${clock(header.logTime)}.` : ""}`
  };
}

function ofBrokers(status) {
  const found = [];
  for (const broker of status.brokers) {
    if (broker.error) {
      found.push({ level: "warning", text: `Broker ${broker.broker}: ${broker.error}` });
    } else if (status.hasQuorum && !broker.primary) {
      found.push({ level: "warning", text: `Broker ${broker.broker} is not connected to a primary.` });
    } else if (broker.lag > FAR_BEHIND) {
      found.push({ level: "warning", text: `Broker ${broker.broker} is ${count(broker.lag)} log entries behind.` });
    }
  }
  return found;
}

function ofPool(pool) {
  const found = remarks(pool).filter(({ level }) => level !== "notice");
  return found.length === 0 ? [] : [{
    level: found[0].level,
    text: `Pool ${id(pool.name)}: ${found.map(({ text }) => text).join(", ")}.`,
    pool: id(pool.name)
  }];
}

// Whether hosts that are off or starting can add seats. Users who wait although none starts show that they cannot.
export function hasReserve(pool) {
  return pool.startingHostCount > 0 || (pool.offHostCount > 0 && pool.waitingCount === 0);
}

// Remarks on a pool, the worst first: {level, text}.
export function remarks(pool) {
  if (pool.hostCount === 0) {
    return [{ level: "notice", text: "no hosts yet" }];
  }
  const waiting = pool.waitingCount > 0 ? ` and ${count(pool.waitingCount)} waiting` : "";
  const resting = pool.offHostCount + pool.startingHostCount;
  const broken = pool.lostHostCount + pool.failedHostCount + pool.unhealthyHostCount;
  const closed = pool.hostCount - pool.openHostCount - broken - resting;
  const isShort = !hasReserve(pool);
  return [
    isShort && pool.openHostCount === 0 && { level: "bad", text: `no open hosts${waiting}` },
    isShort && pool.openHostCount > 0 && pool.freeSeatCount === 0
      && { level: waiting ? "bad" : "warning", text: `full${waiting}` },
    pool.failedHostCount > 0
      && { level: "warning", text: `${many(pool.failedHostCount, "host")} failed to start or stop` },
    pausedRemark(pool),
    pool.unhealthyHostCount > 0 && { level: "warning", text: `${many(pool.unhealthyHostCount, "host")} unhealthy` },
    pool.lostHostCount > 0 && { level: "warning", text: `${many(pool.lostHostCount, "host")} lost` },
    pool.openHostCount + pool.startingHostCount < pool.minOpenHosts
      && { level: "warning", text: `fewer than ${many(pool.minOpenHosts, "open host")}` },
    pool.startingHostCount > 0 && { level: "notice", text: `${many(pool.startingHostCount, "host")} starting` },
    pool.offHostCount > 0 && { level: "notice", text: `${many(pool.offHostCount, "host")} off` },
    closed > 0 && { level: "notice", text: `${many(closed, "host")} draining or disabled` }
  ].filter(Boolean);
}
