// The part of the publish dialog that offers a pool's installed applications, and fills in the form from one of them.
import { bdi, element, remark, renew, state } from "./dom.js";
import { controlIn } from "./controls.js";
import { iconOf, listApplications } from "./installed.js";
import { many } from "./words.js";

/** @typedef {import("./installed.js").Application} Application */

/** The value of the icon field that stands for the icon of the chosen application. */
export const INSTALLED_ICON = "installed";

const MAX_ID_LENGTH = 63;

/**
 * Returns the values that an application gives to the fields of the form; empty ones for none.
 * @param {Application | null} application
 */
export function valuesFrom(application) {
  const { id = "", displayName = "", commandLine = "", iconHost = "" } = application ?? {};
  const slug = (/** @type {string} */ text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase()
    .replace(/[^a-z0-9]+/g, "-").slice(0, MAX_ID_LENGTH).replace(/^-|-$/g, "");
  return { id: slug(displayName) || slug(id), displayName, commandLine, icon: iconHost && INSTALLED_ICON };
}

export class ApplicationPicker {
  /** @type {Application | null} */
  chosen = null;
  /** The pool whose applications are shown; empty while the form is for a desktop. */
  #pool = "";
  /** Rises with each pool, so that a late answer about an earlier one is dropped. */
  #generation = 0;
  /** @type {Map<Element, Application>} */
  #rows = new Map();
  /** Icons are read one at a time, and only for visible rows: a pool may have hundreds. */
  #iconQueue = Promise.resolve();
  #visibility = new IntersectionObserver((changes) =>
    changes.filter(({ isIntersecting }) => isIntersecting).forEach(({ target }) => this.#showIcon(target)));
  #iconOption = element("option", { value: INSTALLED_ICON }, "From the application");
  #search = /** @type {HTMLInputElement} */ (element("input",
    { type: "search", id: "installed-search", placeholder: "Search", autocomplete: "off" }));
  #list = element("div", { class: "choices", role: "radiogroup", "aria-label": "Installed applications" });
  #notes = element("div", { "aria-live": "polite" });
  #box = element("div", { class: "field picker", hidden: true },
    element("label", { for: "installed-search" }, "Installed applications"), this.#search, this.#list, this.#notes);
  #form;

  /**
   * Adds the picker to a form, below its pool.
   * @param {HTMLFormElement} form
   */
  constructor(form) {
    this.#form = form;
    this.#control("pool").parentElement?.after(this.#box);
    // In the capture phase, so that the dialog reads the fields after they have been reset.
    form.addEventListener("input", () => this.#followPool(), { capture: true });
    this.#search.addEventListener("input", (event) => {
      event.stopPropagation();
      this.#filter();
    });
    this.#search.addEventListener("keydown", (event) => event.key === "Enter" && event.preventDefault());
  }

  /** @param {string} name */
  #control(name) {
    return controlIn(this.#form, name);
  }

  #followPool() {
    const pool = this.#control("kind").value === "KIND_APPLICATION" ? this.#control("pool").value : "";
    if (pool === this.#pool) {
      return;
    }
    this.#pool = pool;
    this.#generation++;
    this.#choose(null);
    this.#visibility.disconnect();
    this.#rows.clear();
    this.#list.replaceChildren();
    this.#box.toggleAttribute("hidden", !pool);
    if (pool) {
      this.#load(this.#generation);
    }
  }

  /** @param {number} generation */
  async #load(generation) {
    renew(this.#notes, remark("Loading applications…"));
    const { applications, answeredHostCount, warnings } = await listApplications(this.#pool).catch((failure) =>
      ({ applications: [], answeredHostCount: 0, warnings: [`Could not list the applications: ${failure.message}.`] }));
    if (generation !== this.#generation) {
      return;
    }
    for (const application of applications.toSorted((one, other) => one.displayName.localeCompare(other.displayName))) {
      const row = this.#row(application, answeredHostCount);
      this.#rows.set(row, application);
      this.#list.append(row);
      this.#visibility.observe(row);
    }
    this.#filter();
    renew(this.#notes, warnings.map((warning) => remark(state("notice", warning))),
      remark(applications.length > 0 ? "Choose one, or enter a command line below." : "Enter a command line below."));
  }

  /**
   * @param {Application} application
   * @param {number} hosts How many hosts answered.
   */
  #row(application, hosts) {
    const missing = application.missingHosts.count;
    return element("label", { title: application.commandLine },
      element("input", { type: "radio", name: "installed", oninput: () => this.#choose(application) }),
      element("span", { class: "icon" }),
      element("span", null, bdi(application.displayName),
        missing > 0 && element("small", null, `Missing on ${missing} of ${many(hosts, "host")}`)));
  }

  #filter() {
    const wanted = this.#search.value.trim().toLowerCase();
    for (const [row, { id, displayName }] of this.#rows) {
      row.toggleAttribute("hidden", !`${displayName} ${id}`.toLowerCase().includes(wanted));
    }
  }

  /** @param {Element} row */
  #showIcon(row) {
    this.#visibility.unobserve(row);
    this.#iconQueue = this.#iconQueue.then(async () => {
      const application = this.#rows.get(row);
      // A row does without its icon. If it is chosen, the dry run asks again and reports the failure.
      const src = application && row.isConnected ? await iconOf(application).catch(() => "") : "";
      if (src) {
        row.querySelector(".icon")?.append(element("img", { src, alt: "" }));
      }
    });
  }

  /**
   * Fills in the fields. An id, name or icon that the administrator has set stays.
   * @param {Application | null} application
   */
  #choose(application) {
    const before = new Map(Object.entries(valuesFrom(this.chosen)));
    this.chosen = application;
    this.#control("icon").append(this.#iconOption);
    for (const [name, value] of Object.entries(valuesFrom(application))) {
      const control = this.#control(name);
      if (["", before.get(name), INSTALLED_ICON].includes(control.value) || (application && name === "commandLine")) {
        control.value = value;
      }
    }
    if (!application?.iconHost) {
      this.#iconOption.remove();
    }
  }
}
