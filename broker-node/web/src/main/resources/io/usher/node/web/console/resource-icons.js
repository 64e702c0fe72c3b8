// The icons of resources, as the portal shows them.
import { element } from "./dom.js";
import { plain } from "./words.js";

export const ICONS = [
  "desktop", "application", "terminal", "document", "spreadsheet", "presentation", "browser", "mail", "files",
  "picture", "code", "database"
];

/** @param {{ icon: string, kind: string }} resource */
export function resourceIcon({ icon, kind }) {
  if (icon.startsWith("data:image/png;")) {
    return element("img", { src: icon, alt: "" });
  }
  const use = document.createElementNS("http://www.w3.org/2000/svg", "use");
  use.setAttribute("href", `resource-icons.svg#${icon || plain(kind, "KIND_")}`);
  return element("svg", { "aria-hidden": "true" }, use);
}
