// All sessions, a page at a time.
import { chosen, link } from "./address.js";
import { ask } from "./api.js";
import { actions, element, heading, remark } from "./dom.js";
import { options } from "./fields.js";
import { sessionTable } from "./found.js";
import { WORDS, id } from "./words.js";

/** @typedef {Record<string, string>} Choice */
/** @typedef {{ sessions: object[], nextPageToken: string }} Listed */

const PAGE = 100;
const STATES = Object.entries(WORDS["Session.State"]).filter(([state]) => !/UNSPECIFIED|ENDED/.test(state));

/** @param {Choice} choice */
export function read({ named, pool, only, page }) {
  return ask("SessionService/ListSessions", {
    userContains: named, pool: pool && `pools/${pool}`, pageSize: PAGE, pageToken: page,
    ...STATES.some(([state]) => state === only) && { state: only }
  });
}

/**
 * @param {Listed} listed
 * @param {{ pools: { name: string }[] }} site
 * @param {Choice} choice
 */
export function show({ sessions, nextPageToken }, { pools }, choice) {
  /** @type {(text: string, page: string) => Element} */
  const turn = (text, page) => element("a", { href: link({ ...choice, page }) }, text);
  /** @type {(label: string, key: string, choices: string[][]) => Element} */
  const select = (label, key, choices) => element("label", null, label,
    element("select", { oninput: set(key) }, options([["", "All"], ...choices], choice[key])));
  return [
    heading("Sessions"),
    element("section", { class: "card", "aria-label": "Sessions", "data-key": "sessions" },
      element("div", { class: "filters" },
        element("label", null, "User contains", element("input",
          { type: "search", value: choice.named, maxlength: 256, autocapitalize: "none", oninput: set("named") })),
        select("Pool", "pool", pools.map(({ name }) => [id(name), id(name)])),
        select("State", "only", STATES)),
      sessions.length > 0
        ? sessionTable(sessions)
        : remark(nextPageToken ? "No sessions match so far." : "No sessions match."),
      actions(choice.page && turn("First page", ""), nextPageToken && turn("Next page", nextPageToken)))
  ];
}

/**
 * Replaces the address, since each key would otherwise be a step of the back button.
 * @type {(key: string) => (event: { target: HTMLInputElement }) => void}
 */
function set(key) {
  return ({ target }) => location.replace(link({ ...chosen(), page: "", [key]: target.value }));
}
