// Stands in for a page whose data the broker has refused.
import { element, heading } from "./dom.js";
import { sentence } from "./words.js";

/** @param {import("./api.js").Failure} failure */
export function problemPage({ code, message, facts }) {
  if (code !== "permission_denied") {
    return [heading("This page cannot be shown"), element("p", null, sentence(message))];
  }
  const { needed } = /** @type {{ needed?: string }} */ (facts);
  return [
    heading("Your role cannot see this"),
    element("p", null, needed ? `It takes one of these roles: ${needed}.` : sentence(message))
  ];
}
