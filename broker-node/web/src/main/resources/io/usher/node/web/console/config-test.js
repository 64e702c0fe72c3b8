// The part of a dialog that tests a section of the site's configuration, with the values that are not saved yet.
import { Failure, ask } from "./api.js";
import { controlIn } from "./controls.js";
import { Objection } from "./dialog.js";
import { bdi, element, remark, renew, state } from "./dom.js";
import { id, sentence } from "./words.js";

/** @typedef {import("./controls.js").Values} Values */
/** @typedef {{ title: string, failed: boolean, warning: boolean, detail: string }} Step */
/** @typedef {{ machine: string, steps: Step[], user: string, groups: string[] }} Result */

// A test may wait for several servers that do not answer.
const TIMEOUT = 45_000;

export class SectionTest {
  /** Whether the latest test has failed. */
  hasFailed = false;
  /** Whether the latest test had no machine to run on. */
  foundNoMachine = false;
  /** Rises with each edit and each test, so that a late result is not taken for that of the present values. */
  #generation = 0;
  #passedGeneration = -1;
  /** @type {{ form: HTMLFormElement, user: HTMLInputElement, output: HTMLElement, read: () => Values } | undefined} */
  #view;
  #section;
  #changes;
  #explain;

  /**
   * @param {{ id: string, testable: boolean, testsUser: boolean }} section
   * @param {(values: Values) => Promise<object[]>} changes
   * @param {(failure: Pick<Failure, "violations" | "message">) => string} explain puts labels in place of keys
   */
  constructor(section, changes, explain) {
    this.#section = section;
    this.#changes = changes;
    this.#explain = explain;
  }

  /**
   * @param {HTMLFormElement} form
   * @param {() => Values} read reads the form, and shows the fields that are called for
   */
  attach(form, read) {
    if (!this.#section.testable) {
      return;
    }
    const user = element("input", { id: "test-user", maxlength: 256, autocomplete: "off", autocapitalize: "none" });
    const output = element("div", { "aria-live": "polite" });
    const button = element("button", { type: "button", onclick: () => this.#run() }, "Test");
    this.#view = { form, user, output, read };
    this.hasFailed = false;
    this.#generation++;
    user.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      if (event.key === "Enter") {
        event.preventDefault();
        button.click();
      }
    });
    form.addEventListener("input", () => {
      // A failure stays in view while its cause is being corrected.
      if (this.#passedGeneration === this.#generation++ || output.ariaBusy) {
        output.ariaBusy = null;
        renew(output);
      }
    });
    const input = this.#section.testsUser
      ? element("div", { class: "field" }, element("label", { for: user.id }, "User to look up (optional)"), user)
      : remark("“Test” tries these settings without saving them.");
    form.querySelector("fieldset")?.append(
      element("div", { class: "field test", role: "group", "aria-label": "Test" }, input, output));
    form.querySelector(".foot .actions")?.prepend(button);
  }

  /** Runs the test unless the present values have passed it, and objects if it fails. */
  async require() {
    if (this.#passedGeneration !== this.#generation && !await this.#run()) {
      throw new Objection("the test failed, so nothing was saved");
    }
  }

  async #run() {
    if (!this.#view) {
      return true;
    }
    const { form, user, output, read } = this.#view;
    const generation = ++this.#generation;
    output.ariaBusy = "true";
    renew(output, element("p", null, state("notice", "Testing…")));
    output.scrollIntoView({ block: "nearest" });
    const { failed, contents } = await this.#outcome(read(), user.value.trim());
    if (generation === this.#generation) {
      this.hasFailed = failed;
      form.classList.toggle("test-failed", failed);
      controlIn(form, "skipTest").checked &&= failed;
      this.#passedGeneration = failed ? -1 : generation;
      output.ariaBusy = null;
      renew(output, contents);
      read();
      output.scrollIntoView({ block: "center" });
    }
    return !failed;
  }

  /**
   * @param {Values} values
   * @param {string} user
   */
  async #outcome(values, user) {
    try {
      const request = { section: this.#section.id, changes: await this.#changes(values), user };
      const { failed, results } = await ask("SiteConfigService/TestSiteConfig", request, TIMEOUT);
      this.foundNoMachine = results.length === 0;
      const reword = (/** @type {string} */ message) => this.#explain({ violations: [], message });
      const verdict = this.foundNoMachine
        ? state("warning", "Nothing was tested: no running machine uses these settings.")
        : state(failed ? "bad" : "good", failed ? "The test failed." : "The test passed.");
      return { failed, contents: [element("p", null, verdict), report(results, reword)] };
    } catch (error) {
      if (!(error instanceof Failure || error instanceof Objection)) {
        throw error;
      }
      const cause = error instanceof Failure ? this.#explain(error) : error.message;
      return { failed: true, contents: element("p", null, state("bad", sentence(`the test could not run: ${cause}`))) };
    }
  }
}

/**
 * Machines with the same result share one list of steps.
 * @param {Result[]} results
 * @param {(text: string) => string} reword
 */
function report(results, reword) {
  const keyOf = (/** @type {Result} */ result) => JSON.stringify({ ...result, machine: "" });
  return [...new Map(results.map((result) => [keyOf(result), result]))].map(([key, { steps, user, groups }]) => [
    element("h3", null, "On ", results.filter((one) => keyOf(one) === key).map((one) => id(one.machine)).join(", ")),
    element("ul", { class: "findings" }, steps.map(({ title, failed, warning, detail }) => element("li", null,
      state(failed ? "bad" : warning ? "warning" : "good", [bdi(title), failed && ": failed"]),
      detail && element("small", null, bdi(reword(detail)))))),
    user && element("p", null, "Groups of ", bdi(user), ": ", bdi(groups.join(", ") || "none"))
  ]);
}
