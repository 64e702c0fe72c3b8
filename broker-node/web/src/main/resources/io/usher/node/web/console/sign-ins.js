// The part of a user's page that answers "why can't I get in?": sign-ins, and the attempts of the last week.
import { askActivity } from "./activity.js";
import { ask, now } from "./api.js";
import { may } from "./caller.js";
import { REPORT_KINDS } from "./contract.js";
import { offer } from "./dialog.js";
import { actions, bdi, card, element, remark, state, table } from "./dom.js";
import { EVENT_COLUMNS, isCrash, logonFailure, spoken } from "./report-rows.js";
import { readFactors } from "./second-factor.js";
import { clock, id, isolated, plain } from "./words.js";

/** @typedef {{ method: string, clientAddress: string, gateway: string, createTime: number }} SignIn */
/** @typedef {import("./report-rows.js").AccessEvent} AccessEvent */
/**
 * @typedef {{ signIns: SignIn[], isHidden?: boolean, events?: AccessEvent[], shadowed?: AccessEvent[],
 *   factors: import("./second-factor.js").Factors, isListed: boolean }} Attempts
 */

const WEEK = 7 * 24 * 3_600_000;
const LATEST = 10;
/** Those of people, without the refused certificates of machines. */
export const FAILURES = REPORT_KINDS.failures.filter((kind) => !/ENROLLMENT|RENEWAL/.test(kind));

/** @type {import("./report-rows.js").Column<SignIn>[]} */
const COLUMNS = [
  { head: "Since", kind: "time", cell: ({ createTime }) => createTime ? clock(createTime) : "–" },
  { head: "From", cell: ({ clientAddress }) => bdi(clientAddress || "–") },
  { head: "By", cell: ({ method }) => plain(method, "METHOD_").replaceAll("-", " ") },
  { head: "Gateway", cell: ({ gateway }) => bdi(gateway || "–") }
];

/**
 * @param {string} user
 * @returns {Promise<Attempts>}
 */
export async function readSignIns(user) {
  const [{ signIns, isHidden }, events, shadowed, factors, { users }] = await Promise.all([
    askActivity("SignInService/ListSignIns", { user, pageSize: LATEST }),
    readAttempts(user),
    latestEvents({ user, kinds: ["KIND_SHADOW"] }, WEEK, LATEST),
    readFactors(user),
    askActivity("UserService/ListUsers", { userContains: user })
  ]);
  const isListed = users.some((/** @type {{ user: string }} */ one) => one.user === user.toLowerCase());
  return { signIns, isHidden, events, shadowed, factors, isListed };
}

/** Operators see what went wrong since the latest sign-in, but not when a user worked. */
function seesOnlyProblems() {
  return may("ReportService/ListSignInProblems") && !may("ReportService/ListAccessEvents");
}

/** @param {string} user */
async function readAttempts(user) {
  if (seesOnlyProblems()) {
    return (await ask("ReportService/ListSignInProblems", { user })).events;
  }
  const kinds = ["KIND_SIGN_IN", "KIND_SECOND_FACTOR_MISSING", "KIND_SESSION_END", ...FAILURES];
  // The record has no filter for the reason of an end.
  const events = await latestEvents({ user, kinds }, WEEK, 10 * LATEST);
  return events?.filter((event) => event.kind !== "KIND_SESSION_END" || isCrash(event)).slice(0, LATEST);
}

/** @param {Attempts} attempts */
export function isOnRecord({ signIns, events = [], isListed }) {
  return signIns.length > 0 || events.length > 0 || isListed;
}

/**
 * The newest first; undefined where the caller may not read the access record.
 * @param {{ user?: string, kinds: string[] }} wanted
 * @param {number} period in milliseconds
 * @param {number} pageSize
 * @returns {Promise<AccessEvent[] | undefined>}
 */
export async function latestEvents(wanted, period, pageSize) {
  if (!may("ReportService/ListAccessEvents")) {
    return undefined;
  }
  const filter = { ...wanted, startTime: new Date(now() - period).toISOString() };
  return (await ask("ReportService/ListAccessEvents", { filter, newestFirst: true, pageSize })).events;
}

/**
 * Why the latest attempt to sign in, or a logon or session since, failed, if it did.
 * @param {Attempts | false | undefined} attempts
 */
export function signInProblem(attempts) {
  const latest = attempts && attempts.events?.find(({ kind }) => kind !== "KIND_LAUNCH_REFUSED");
  if (!latest || latest.kind === "KIND_SIGN_IN") {
    return false;
  }
  if (latest.kind === "KIND_LOGON_FAILED") {
    return state("warning", `A logon failed (${clock(latest.eventTime)}): ${logonFailure(latest)}.`);
  }
  if (isCrash(latest)) {
    return state("warning", `A session crashed (${clock(latest.eventTime)}) on ${id(latest.host)}.`);
  }
  const reason = {
    KIND_SECOND_FACTOR_MISSING: "no second factor has been entered",
    KIND_SECOND_FACTOR_FAILED: "the second factor was not accepted"
  }[latest.kind] ?? spoken(latest.detail);
  const outcome = latest.kind === "KIND_SECOND_FACTOR_MISSING" ? "is unfinished" : "failed";
  return state("warning", `The latest sign-in ${outcome} (${clock(latest.eventTime)}): ${reason}.`);
}

/**
 * @param {Attempts} attempts
 * @param {string} user
 */
export function signInCard({ signIns, isHidden, events }, user) {
  const columns = EVENT_COLUMNS.filter(({ head }) => head !== "User" && head !== "Host");
  return card("Sign-ins",
    signIns.length > 0
      ? table("Current sign-ins", COLUMNS, signIns, (/** @type {SignIn} */ one) => `${signIns.indexOf(one)}`)
      : remark(isHidden ? "Your role cannot see them. That takes the role reporter." : "Not signed in at a portal."),
    element("h3", null, seesOnlyProblems() ? "Problems since the latest sign-in" : "Latest attempts, within 7 days"),
    events?.length
      ? table("Attempts", columns, events, (/** @type {AccessEvent} */ { position }) => position)
      : remark(events ? "None." : "Your role cannot see them. That takes the role operator or reporter."),
    actions(offer("Unlock", unlock(user)), signIns.length > 0 && offer("Sign out", signOut(user))));
}

/** @param {Attempts} attempts */
export function shadowCard({ shadowed = [] }) {
  const columns = EVENT_COLUMNS.filter(({ head }) => ["Time", "Host", "Detail"].includes(head));
  return shadowed.length > 0 && card("Watching and control, within 7 days",
    table("Watching and control", columns, shadowed, (/** @type {AccessEvent} */ { position }) => position));
}

/** @param {string} user */
export function unlock(user) {
  return {
    title: `Unlock ${isolated(user)}`, verb: "Unlock", method: "SignInAttemptService/UnlockSignIn",
    about: "Lets the user try again after too many wrong passwords. It does not unlock an account in your directory.",
    request: () => ({ user }),
    command: () => ["sign-in", "unlock", "--", user]
  };
}

/** @param {string} user */
export function signOut(user) {
  return {
    title: `Sign out ${isolated(user)}`, verb: "Sign out", method: "SignInService/SignOutUser", isGrave: true,
    about: "Ends all sign-ins, and disconnects the user's tabs. Sessions keep running.",
    request: () => ({ user }),
    command: () => ["sign-out", "--yes", "--", user]
  };
}
