// Why the files on a host keep new users from it.
import { offer } from "./dialog.js";
import { bdi, element, state } from "./dom.js";
import { id } from "./words.js";

/** @typedef {{ name: string, hold: { reason: string, advice: string } }} Host */

/**
 * The reason for a table; empty for a host that is not held.
 * @param {Host} host
 */
export function holdState({ hold }) {
  return hold.reason ? [state("notice", ["held: ", bdi(hold.reason)])] : [];
}

/**
 * What to do about it; false for a host that is not held.
 * @param {Host} host
 */
export function holdNote({ hold }) {
  return hold.reason !== "" && element("p", null, "This host gets no new user. ", bdi(hold.advice));
}

/**
 * The way out for a host that cannot be reset, where the brokers advise it.
 * @param {Host} host
 */
export function cleanedButton({ name, hold }) {
  return hold.advice.includes("--cleaned") && offer("Confirm clean-up", {
    title: `Confirm clean-up of host ${id(name)}`, verb: "Confirm", method: "BindingService/DeleteBinding",
    isGrave: true,
    about: "Any user may then get this host. Usher erases nothing, so remove the files of its former owner first.",
    done: "Marked as cleaned.",
    request: () => ({ name: `bindings/${id(name)}`, cleaned: true }),
    command: () => ["binding", "delete", id(name), "--cleaned", "--yes"]
  });
}
