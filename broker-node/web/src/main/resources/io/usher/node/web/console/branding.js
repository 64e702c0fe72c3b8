// How the portal presents the site, and the change of that. See dialog.js.
import { ask } from "./api.js";
import { Objection, offer } from "./dialog.js";
import { bdi, card, element, heading, remark, renew } from "./dom.js";
import { valuesOf } from "./controls.js";
import { IMAGE_TYPES, pngDataUrl } from "./image.js";
import { option, optional } from "./shell.js";

/** @typedef {{ title: string, logo: string, color: string, signInNotice: string, helpDesk: string }} Branding */
/** @typedef {Branding & { file: File | "" }} Values logo is "current", "file" or empty */

const COLOR = /^#[0-9a-f]{6}$/i;

/** @type {[keyof Branding, string][]} The option of 'usher branding update' for each field. */
const OPTIONS = [
  ["title", "title"], ["logo", "logo"], ["color", "color"], ["signInNotice", "sign-in-notice"],
  ["helpDesk", "help-desk"]
];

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
  const { etag } = branding;
  const fields = fieldsOf(branding);
  const changed = (/** @type {Values} */ values) => OPTIONS.filter(([field]) =>
    values[field] !== (field === "logo" && branding.logo ? "current" : branding[field]));
  return {
    title: "Edit branding", verb: "Save", method: "SiteService/UpdateBranding", done: "Saved.", fields,
    attach: (/** @type {HTMLFormElement} */ form) => attachPreview(form, branding, () => valuesOf(form, fields)),
    request: async (/** @type {Values} */ values) => {
      const names = changed(values).map(([field]) => field);
      if (names.length === 0) {
        throw new Objection("no changes yet", "notice");
      }
      const wanted = { ...values, logo: await logoOf(values, branding) };
      const changes = Object.fromEntries(names.map((field) => [field, wanted[field]]));
      return { branding: { name: "branding", etag, ...changes }, updateMask: names.join(",") };
    },
    command: (/** @type {Values} */ values) => {
      const typed = { ...values, logo: values.logo && values.file ? `./${values.file.name}` : "none" };
      return [
        "branding", "update", ...changed(values).map(([field, name]) => option(name, typed[field])),
        optional("etag", etag)
      ];
    }
  };
}

/** @param {Branding} branding */
function fieldsOf({ title, logo, color, signInNotice, helpDesk }) {
  return [
    { name: "title", label: "Name", value: title, longest: 64, isOptional: true },
    {
      name: "logo", label: "Logo", kind: "choice", isOptional: true,
      choices: [...logo ? [["current", "Current logo"]] : [], ["", "None"], ["file", "Upload a file"]]
    },
    {
      name: "file", label: "Image file (PNG or JPEG)", kind: "file", accept: IMAGE_TYPES,
      when: (/** @type {Values} */ values) => values.logo === "file"
    },
    { name: "color", label: "Colour", value: color, longest: 7, isOptional: true, hint: "Such as #0b5394." },
    {
      name: "signInNotice", label: "Sign-in notice", kind: "lines", value: signInNotice, longest: 2000,
      isOptional: true
    },
    {
      name: "helpDesk", label: "Help-desk contact", value: helpDesk, longest: 200, isOptional: true,
      hint: "A phone number, an email address or a URL."
    }
  ];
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
