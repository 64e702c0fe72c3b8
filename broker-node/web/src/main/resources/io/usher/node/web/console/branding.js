// How the portal presents the site, and the change of that. See dialog.js and form.js.
import { ask } from "./api.js";
import { declared } from "./declared.js";
import { offer } from "./dialog.js";
import { bdi, card, element, heading, remark, renew } from "./dom.js";
import { valuesOf } from "./controls.js";
import { IMAGE_TYPES, pngDataUrl } from "./image.js";
import { option } from "./shell.js";
import { updateSiteObject } from "./site-object.js";

/** @typedef {{ title: string, logo: string, color: string, signInNotice: string, helpDesk: string }} Branding */
/** @typedef {Branding & { file: File | "" }} Values logo is "current", "file" or empty */

const COLOR = /^#[0-9a-f]{6}$/i;

export async function read() {
  return (await ask("SiteService/GetBranding")).branding;
}

/** @param {Branding & { etag: string }} branding */
export function show(branding) {
  return [
    heading("Branding", offer("Edit", editBranding(branding))),
    remark("The portal shows these to everyone who can reach it, also before they sign in."),
    card("Preview", preview(branding),
      remark("A sketch of the sign-in page. The portal darkens or lightens the colour if text needs that."))
  ];
}

/** @param {Branding & { etag: string }} branding */
export function editBranding(branding) {
  const settings = [
    ...declared("Branding", { title: {} }), logoPart(branding.logo),
    ...declared("Branding", {
      color: { longest: 7, hint: "Such as #0b5394." }, signInNotice: { kind: "lines" },
      helpDesk: { hint: "A phone number, an email address or a URL." }
    })
  ];
  const change = updateSiteObject("branding", { ...branding, name: "branding" }, settings);
  return {
    ...change, title: "Edit branding", method: "SiteService/UpdateBranding",
    attach: (/** @type {HTMLFormElement} */ form) => attachPreview(form, branding, () => valuesOf(form, change.fields))
  };
}

/**
 * @param {string} before
 * @returns {import("./form.js").Part}
 */
function logoPart(before) {
  return {
    fields: [
      {
        name: "logo", label: "Logo", kind: "choice", isOptional: true, value: before && "current",
        choices: [...before ? [["current", "Current logo"]] : [], ["", "None"], ["file", "Upload a file"]]
      },
      {
        name: "file", label: "Image file (PNG or JPEG)", kind: "file", accept: IMAGE_TYPES,
        when: ({ logo }) => logo === "file"
      }
    ],
    edits: ({ logo, file }) => {
      const [json, text] = logo === "file" ? [() => pngDataUrl(file, "logo"), `./${file.name}`] : ["", "none"];
      return logo === (before && "current") ? [] : [{ path: "logo", json, options: option("logo", text) }];
    }
  };
}

/**
 * The logo that the form asks for, as a data URL.
 * @param {Values} values
 * @param {Branding} branding
 */
async function logoOf({ logo, file }, branding) {
  if (logo !== "file" || !file) {
    return logo === "current" ? branding.logo : "";
  }
  return pngDataUrl(file, "logo");
}

/**
 * @param {HTMLFormElement} form
 * @param {Branding} branding
 * @param {() => any} values reads the form
 */
function attachPreview(form, branding, values) {
  const place = element("div", { role: "group", "aria-label": "Preview" }, preview(branding));
  form.querySelector("fieldset")?.after(place);
  let edits = 0;
  form.addEventListener("input", async () => {
    const edit = ++edits;
    // The verdict says what is wrong with the file.
    const logo = await logoOf(values(), branding).catch(() => "");
    if (edit === edits) {
      renew(place, preview({ ...values(), logo }));
    }
  });
}

/**
 * A sketch of the sign-in page. The colour is drawn, since the page's policy allows no inline styles.
 * @param {Branding} branding
 */
function preview({ title, logo, color, signInNotice, helpDesk }) {
  return element("div", { class: "branding" },
    element("p", { class: "title" }, logo && element("img", { src: logo, alt: "Logo" }), bdi(title || "Usher")),
    signInNotice && element("p", { class: "text", dir: "auto" }, signInNotice),
    element("p", { class: "blank" }, "User name"),
    element("p", { class: "blank" }, "Password"),
    element("svg", { role: "img", "aria-label": COLOR.test(color) ? `Colour ${color}` : "Default colour" },
      element("rect", { width: "100%", height: "100%", rx: 6, fill: COLOR.test(color) && color })),
    helpDesk && remark("Help desk: ", bdi(helpDesk)));
}
