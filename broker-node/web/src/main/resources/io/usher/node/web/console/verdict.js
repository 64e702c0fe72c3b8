// Whether the site is healthy, and if not, its problems.
import { isInPortal, link } from "./address.js";
import { NO_PRIMARY } from "./availability.js";
import { element, heading, state } from "./dom.js";
import { leaderless, troubles } from "./health.js";
import { clock, count, many, sentence, span } from "./words.js";

const MOST = 6;

// The headline of the overview.
export function verdict({ status, pools }) {
  const found = troubles(status, pools);
  const urgent = found.filter(({ level }) => level !== "notice").length;
  const level = found[0]?.level === "bad" ? "bad" : urgent > 0 ? "warning" : "good";
  const headline = !status.hasQuorum ? "No primary" : urgent > 0 ? many(urgent, "problem") : "No problems";
  return element("section", { class: "headline", "aria-label": "Site health" },
    // Screen readers announce only changes of the headline, since figures change all the time.
    heading(element("span", { role: "status" }, state(level, headline))),
    troubleList(found));
}

export function troubleList(found) {
  return [
    found.length > 0 && element("ul", { class: "troubles" }, found.slice(0, MOST).map(trouble)),
    found.length > MOST && element("details", null, element("summary", null, `${count(found.length - MOST)} more`),
      element("ul", { class: "troubles" }, found.slice(MOST).map(trouble)))
  ];
}

// Lets the user choose among the sites that the broker serves.
export function whichSite(sites) {
  return [heading("Select a site"), element("ul", { class: "troubles" }, sites.map((site) =>
    element("li", null, element("a", { href: link({ site }) }, site))))];
}

export function noPrimary(status) {
  return alarm("No primary", element("p", null, leaderless(status).text));
}

// Reports that the broker does not answer. The last answers stay on the page, with their time.
export function silence(failure, latest, now) {
  // A portal asks another broker by itself.
  const status = isInPortal() ? undefined : latest?.site.status;
  const broker = status?.header.broker;
  const others = status?.brokers.filter((other) => other.broker !== broker && !other.error) ?? [];
  const another = new Intl.ListFormat("en", { type: "disjunction" }).format(others.map((other) => other.broker));
  const isLeaderless = failure.reason === "NO_PRIMARY";
  return alarm(isLeaderless ? "No primary" : `${broker ?? "The site"} is not responding`, [
    element("p", null, failure.code === "unreachable" ? "It cannot be reached."
      : sentence(isLeaderless ? NO_PRIMARY : failure.message), " Nothing can be changed meanwhile."),
    latest && element("p", null, `The data below is ${span((now - latest.time) / 1000)} old (updated `
      + `${clock(latest.time)}).${another ? ` The site may still be available: try the console on ${another}.` : ""}`)
  ]);
}

function alarm(headline, contents) {
  return element("div", { class: "card alarm" },
    element("p", { role: "alert" }, element("strong", null, state("bad", headline))), contents);
}

function trouble({ level, text, pool, view }) {
  return element("li", null, state(level, pool || view ? element("a", { href: link({ pool, view }) }, text) : text));
}
