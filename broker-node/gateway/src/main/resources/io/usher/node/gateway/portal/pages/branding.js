// The site's name, logo, colour, sign-in notice and help desk. Pages start with what this browser has seen last.
import { accents } from "./accent.js";
import { Refusal } from "./api.js";
import { element } from "./dom.js";
import { callAgain } from "./polling.js";
import { text } from "./texts.js";

/** @typedef {{ name?: string, logo?: string, colour?: string, notice?: string, helpDesk?: string }} Branding */

const OWN_LOGO = new URL("icon.svg", import.meta.url).href;

/** @type {Branding} */
let branding = JSON.parse(localStorage.getItem("branding") ?? "{}");
let pageTitle = "";
show();

/** Asks the gateway. Nothing needs to wait for this, and without an answer the page stays as it is. */
export async function refreshBranding() {
  try {
    branding = await callAgain("branding");
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    console.warn("no branding:", error.code);
    return;
  }
  show();
  localStorage.setItem("branding", JSON.stringify(branding));
}

/** @param {string} title of the page, without the site's name */
export function setTitle(title) {
  pageTitle = title;
  document.title = [title, siteName()].filter(Boolean).join(" · ");
}

/**
 * Puts a message into an element, with the help desk's contact if the message mentions the help desk.
 * @param {HTMLElement} target
 * @param {string} message
 */
export function showMessage(target, message) {
  // Screen readers would read the same text again.
  if (target.firstChild?.textContent === message) {
    return;
  }
  target.textContent = message;
  if (message.toLowerCase().includes(text("helpDesk").toLowerCase())) {
    showContact(target.appendChild(element("span", { class: "help-desk" })));
  }
}

function siteName() {
  return branding.name || "Usher";
}

function show() {
  setTitle(pageTitle);
  const { light = "", dark = "" } = branding.colour ? accents(branding.colour) : {};
  document.documentElement.style.setProperty("--site-light", light);
  document.documentElement.style.setProperty("--site-dark", dark);
  document.querySelector("link[rel=icon]")?.setAttribute("href", branding.logo || OWN_LOGO);
  for (const logo of document.querySelectorAll(".brand img")) {
    logo.setAttribute("src", branding.logo || OWN_LOGO);
    logo.classList.toggle("site-logo", Boolean(branding.logo));
  }
  document.querySelectorAll(".brand bdi").forEach((name) => name.replaceChildren(siteName()));
  document.getElementById("sign-in-notice")?.replaceChildren(branding.notice ?? "");
  document.querySelectorAll(".help-desk").forEach(showContact);
}

/** @param {Element} target */
function showContact(target) {
  const contact = branding.helpDesk;
  target.replaceChildren();
  if (contact) {
    const href = linkTo(contact);
    // In another tab, since this one may hold a desktop.
    const shown = href ? element("a", { href, target: "_blank" }, contact) : contact;
    target.append(`${text("helpDesk")}: `, element("bdi", {}, shown));
  }
}

/** @param {string} contact */
function linkTo(contact) {
  if (/^https:\/\/\S+$/i.test(contact)) {
    return contact;
  }
  if (/^[\w.+-]+@[\w-]+(\.[\w-]+)+$/.test(contact)) {
    return `mailto:${contact}`;
  }
  // In "+49 (0)421 …" the zero is not dialled.
  const number = contact.replace(/^(\+\d+ ?)\(0\)/, "$1").replace(/[ ()./-]/g, "");
  return /^\+?\d{2,15}$/.test(number) ? `tel:${number}` : undefined;
}
