// The hosts of dedicated pools, and who owns them.
import { link } from "./address.js";
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, element, heading, remark, table } from "./dom.js";
import { assignOwner, releaseHost } from "./host-forms.js";
import { PAGE, pager, textFilter } from "./paging.js";
import { isDedicated } from "./pool-form.js";
import { userLink } from "./user-link.js";
import { dayAndTime, id } from "./words.js";

/** @typedef {import("./host-forms.js").Binding} Binding */
/** @typedef {import("./paging.js").Choice} Choice */

/** @type {{ head: string, cell: (row: Binding) => unknown }[]} */
const COLUMNS = [
  { head: "Host", cell: ({ host }) => element("a", { href: link({ find: host }) }, id(host)) },
  { head: "Owner", cell: ({ user, device }) => user ? userLink(user) : ["device ", bdi(device)] },
  { head: "Pool", cell: ({ pool }) => element("a", { href: link({ pool: id(pool) }) }, id(pool)) },
  { head: "Assigned or last used", cell: ({ usedTime }) => dayAndTime(usedTime) }
];

/** @param {Choice} choice */
export function read({ page, named }) {
  return ask("BindingService/ListBindings", { pageSize: PAGE, pageToken: page, user: named.trim() });
}

/**
 * @param {{ bindings: Binding[], nextPageToken: string }} listed
 * @param {{ pools: { name: string, dedicated: string }[] }} site
 * @param {Choice} choice
 */
export function show({ bindings, nextPageToken }, { pools }, choice) {
  const dedicated = pools.filter(isDedicated);
  const buttons = offers("BindingService/DeleteBinding",
    (/** @type {Binding} */ binding) => offer("Release", releaseHost(binding)));
  return [
    heading("Dedicated hosts", dedicated.length > 0 && offer("Assign a host", assignOwner(dedicated), "primary")),
    remark(dedicated.length > 0
      ? "A user without a host gets a free one at first use, and keeps it."
      : ["To give each user a host of their own, set “Dedicated hosts” for one of the ",
        element("a", { href: link({ view: "pools" }) }, "pools"), "."]),
    element("div", { class: "card" },
      element("div", { class: "filters" }, textFilter("Only this user", choice)),
      pager("assigned host", { shown: bindings.length, next: nextPageToken }, choice),
      bindings.length > 0
        && table("Owners", [...COLUMNS, buttons], bindings, (/** @type {Binding} */ { name }) => name))
  ];
}
