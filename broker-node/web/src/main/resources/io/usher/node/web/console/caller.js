// Who uses this page, and what their roles allow.
import { isInPortal } from "./address.js";
import { token } from "./api.js";
import { ROLES } from "./contract.js";
import { bdi, element } from "./dom.js";
import { signOutOfPortal } from "./sign-out.js";
import { plain } from "./words.js";

let roles = [];

// Takes the answer of GetCaller.
export function meet(caller) {
  roles = caller.roles;
}

// Whether brokers let the caller make a call.
export function may(method) {
  return hasRole(...ROLES[method]);
}

export function hasRole(...wanted) {
  return wanted.some((role) => roles.includes(role));
}

// The caller, if known, with the ways out of the console.
export function introduction(caller) {
  const role = ["ROLE_ADMIN", "ROLE_OPERATOR", "ROLE_AUDITOR"].find((one) => caller?.roles.includes(one));
  return [
    caller && element("span", { class: "remark" }, bdi(caller.identity.slice(caller.identity.indexOf(":") + 1)),
      role && ` · ${plain(role, "ROLE_")}`),
    isInPortal() && element("a", { href: "/" }, "My desktops"),
    (isInPortal() || token.get()) && element("button", { type: "button", onclick: leave }, "Sign out")
  ];
}

async function leave() {
  if (!isInPortal()) {
    token.forget();
    location.reload();
    return;
  }
  await signOutOfPortal();
}
