// Offers the groups that users have signed in with, and warns of others. Those may exist too, so they are accepted.
import { ask } from "./api.js";
import { element, renew } from "./dom.js";
import { closeTo } from "./spelling.js";
import { isolated } from "./words.js";

const MAX_OFFERED = 8;

/** @type {Promise<{ groups: string[], truncated: boolean }>} As of the opening of the latest dialog. */
let known = Promise.resolve({ groups: [], truncated: true });

/**
 * Adds buttons for the known groups below a field that has a name on each line.
 * @param {Element} form
 * @param {string} name
 * @param {() => boolean} [isForGroups]
 */
export async function offerGroups(form, name, isForGroups = () => true) {
  // The form works without them.
  known = ask("UserService/GetKnownGroups").catch(() => ({ groups: [], truncated: true }));
  const control = /** @type {HTMLInputElement} */ (form.querySelector(`#field-${name}`));
  const place = element("div", { class: "actions offered", role: "group", "aria-label": "Known groups" });
  control.after(place);
  const { groups } = await known;
  const show = () => {
    const lines = control.value.split("\n").map((line) => line.trim());
    const isList = control.tagName === "TEXTAREA";
    const typed = isList && groups.includes(lines.at(-1) ?? "") ? "" : lines.pop() ?? "";
    const choose = (/** @type {string} */ group) => {
      control.value = [...lines.filter(Boolean), group].join("\n");
      control.focus();
      control.dispatchEvent(new Event("input", { bubbles: true }));
    };
    const matching = [...groups.filter((group) => group.includes(typed.toLowerCase())), ...closeTo(typed, groups)];
    const offered = [...new Set(matching)].filter((group) => ![...lines, typed].includes(group)).slice(0, MAX_OFFERED);
    renew(place, isForGroups()
      && offered.map((group) => element("button", { type: "button", onclick: () => choose(group) }, group)));
  };
  form.addEventListener("input", show);
  show();
}

/**
 * A warning for each of these groups that no known user is in.
 * @param {string[]} names
 */
export async function unknownGroups(names) {
  const { groups, truncated } = await known;
  // Whether the domain counts depends on the site's settings, so a group is known with any.
  const bare = (/** @type {string} */ group) => group.toLowerCase().replace(/^.*\\|@.*$/g, "");
  const all = new Set(groups.map(bare));
  return [...new Set(names)].filter((name) => !truncated && !all.has(bare(name))).map((name) => {
    const [meant] = closeTo(bare(name), [...all]);
    return `No user has signed in with the group “${isolated(name)}” so far. `
      + (meant ? `Did you mean “${isolated(meant)}”?` : "Check its spelling.");
  });
}
