// The users that the site knows of, a page at a time.
import { ask } from "./api.js";
import { burden, element, heading, remark, state, table } from "./dom.js";
import { PAGE, pager, selectFilter, textFilter } from "./paging.js";
import { factorText } from "./second-factor.js";
import { userLink } from "./user-link.js";

/** @typedef {import("./paging.js").Choice} Choice */
/** @typedef {{ user: string, signedIn: boolean, sessionCount: number, totp: boolean, passkeys: number }} User */

/** @type {import("./report-rows.js").Column<User>[]} */
const COLUMNS = [
  { head: "User", cell: ({ user }) => userLink(user) },
  { head: "Portal", cell: ({ signedIn }) => signedIn ? state("good", "signed in") : "not signed in" },
  { head: "Second factor", cell: factorText },
  { head: "Sessions", kind: "number", cell: ({ sessionCount }) => burden(sessionCount) }
];

/** @param {Choice} choice */
export function read({ named, only, page }) {
  return ask("UserService/ListUsers",
    { userContains: named.trim(), withoutSecondFactor: only === "no-factor", pageSize: PAGE, pageToken: page });
}

/**
 * @param {{ users: User[], nextPageToken: string }} listed
 * @param {unknown} _site
 * @param {Choice} choice
 */
export function show({ users, nextPageToken }, _site, choice) {
  return [
    heading("Users"),
    remark("Users who have a session or a second factor, or have signed in recently. "
      + "For any other user, search for the exact name."),
    element("section", { class: "card", "aria-label": "Users", "data-key": "users" },
      element("div", { class: "filters" },
        textFilter("Name contains", choice),
        selectFilter("Show", "only", [["", "All"], ["no-factor", "Without a second factor"]], choice)),
      pager("user", { shown: users.length, next: nextPageToken }, choice),
      users.length > 0
        ? table("Users", COLUMNS, users, (/** @type {User} */ { user }) => user) : remark("No users match."))
  ];
}
