/*
 * Reads the state of the site every few seconds and shows the selected page. A page is {read, show}: read gets the
 * selection, the site ({status, pools}) and its last result for the same address; show makes contents of its result.
 */
import { chosen, isInPortal, link } from "./address.js";
import { Failure, ask, now, token } from "./api.js";
import { lacksData, noDataPage, notePrimary } from "./availability.js";
import { introduction, meet } from "./caller.js";
import { element, heading, renew } from "./dom.js";
import { beginLoading, endLoading, isLoading } from "./loading.js";
import { attachSidebar, navigation, routeOf } from "./navigation.js";
import * as overview from "./overview.js";
import { reportPresence } from "./presence.js";
import { followSignOuts, isSignedOut } from "./sign-out.js";
import { problemPage } from "./problem-page.js";
import { noPrimary, silence, whichSite } from "./verdict.js";
import { clock, sentence } from "./words.js";
import { ZONE } from "./zone.js";

const PAUSE = 5000;
// Hosts answer within this time of a change, and so does a broker that follows.
const SETTLING = 1000;

// These concern one page; the others still work.
const PROBLEMS = ["invalid_argument", "not_found", "permission_denied", "resource_exhausted", "failed_precondition"];

const part = (name) => document.getElementById(name);

// The latest answers; null before the first ones.
let latest = null;
let caller = null;
let timer = 0;
// Rises with each refresh: an answer that comes late does not replace a later one.
let turn = 0;

async function refresh(pause = PAUSE) {
  const mine = ++turn;
  clearTimeout(timer);
  if (document.hidden || isSignedOut) {
    return;
  }
  const answer = await read().catch((failure) => failure);
  if (mine !== turn || isSignedOut) {
    return;
  }
  timer = setTimeout(refresh, pause);
  renew(part("caller"), introduction(caller));
  if (answer instanceof Error) {
    showFailure(answer);
  } else {
    // A filter leads back to the first page, and keeps the focus meanwhile.
    const hasTurned = latest?.choice.page !== answer.choice.page && !document.activeElement.closest(".filters");
    const hasMoved = latest !== null && (latest.place !== answer.place || hasTurned);
    latest = answer;
    show(hasMoved);
  }
  endLoading();
}

async function read() {
  const address = location.hash;
  const choice = chosen();
  ({ caller } = await ask("RoleService/GetCaller"));
  meet(caller);
  const [status, { pools, nextPageToken }] = await Promise.all([
    ask("ClusterService/GetClusterStatus"), ask("PoolService/ListPools", { pageSize: 1000 })
  ]);
  const site = { status, pools, hasMorePools: nextPageToken !== "" };
  notePrimary(status.hasQuorum);
  const { view, page: wanted, place } = routeOf(choice);
  const page = lacksData(status) ? noDataPage : wanted;
  const before = latest?.address === address && latest.page === page ? latest.data : undefined;
  const outcome = await page.read(choice, site, before).then((data) => ({ data }), (failure) => {
    if (!PROBLEMS.includes(failure.code)) {
      throw failure;
    }
    return { problem: failure };
  });
  return { ...outcome, address, place, choice, view, page, site, time: now() };
}

function show(hasMoved) {
  const { data, problem, place, choice, view, page, site, time } = latest;
  part("identify").hidden = true;
  part("search").hidden = false;
  document.body.classList.toggle("old", !site.status.hasQuorum);
  renew(part("site"), site.status.siteId);
  renew(part("freshness"), `Updated ${clock(time)} (broker ${site.status.header.broker}). Times are in ${ZONE}.`);
  renew(part("pages"), navigation(view));
  renew(part("alarm"), !site.status.hasQuorum && page !== overview && noPrimary(site.status));
  const focused = document.activeElement;
  renew(part("page"), element("div", { "data-key": place }, problem
    ? problemPage(problem)
    : page.show(data, site, choice, () => latest?.address === location.hash && show(false))));
  const title = part("page").querySelector("h1");
  document.title = `${title.textContent} – Usher`;
  if (hasMoved || !focused.isConnected) {
    title.focus({ preventScroll: true });
  }
  if (hasMoved) {
    scrollTo(0, 0);
  }
}

function showFailure(failure) {
  if (!(failure instanceof Failure)) {
    reportError(failure);
  }
  const sites = failure.facts?.served;
  if (failure.code !== "unauthenticated" && failure.code !== "permission_denied" && !sites) {
    if (latest && isLoading()) {
      show(false);
    }
    document.body.classList.add("old");
    notePrimary(failure.reason !== "NO_PRIMARY");
    document.title = "Not responding – Usher";
    renew(part("alarm"), silence(failure, latest, now()));
    return;
  }
  // Further requests would only fill the broker's log.
  clearTimeout(timer);
  latest = null;
  part("search").hidden = true;
  part("change").close();
  document.body.classList.remove("old");
  ["pages", "alarm", "page", "freshness"].forEach((name) => renew(part(name)));
  if (sites) {
    renew(part("page"), whichSite(sites.split(", ")));
  } else {
    turnAway(failure);
  }
}

function turnAway({ code, message }) {
  if (!isInPortal()) {
    token.forget();
    renew(part("caller"));
    part("identify").hidden = false;
    renew(part("rejection"), sentence(message));
  } else if (code === "unauthenticated") {
    location.assign("/?next=console");
  } else {
    renew(part("page"), heading("You don't have access to the console"), element("p", null, sentence(message)));
  }
}

function follow() {
  if (isSignedOut) {
    return;
  }
  part("sought").value = chosen().find;
  beginLoading(chosen());
  refresh();
}

part("search").addEventListener("submit", (event) => {
  event.preventDefault();
  location.hash = link({ find: part("sought").value.trim() });
});

part("identify").addEventListener("submit", (event) => {
  event.preventDefault();
  token.set(part("token").value.trim());
  part("token").value = "";
  refresh();
});

addEventListener("hashchange", follow);
addEventListener("changed", () => refresh(SETTLING));
document.addEventListener("visibilitychange", () => refresh());
attachSidebar();
reportPresence();
followSignOuts();
follow();
