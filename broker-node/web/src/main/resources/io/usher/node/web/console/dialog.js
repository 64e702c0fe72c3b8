/*
 * The one way in which this page changes anything: a dialog that has the broker try the change without making it, shows
 * the verdict and the command that would do the same, and then makes it.
 */
import { chosen } from "./address.js";
import { Failure, call } from "./api.js";
import { may } from "./caller.js";
import { actions, element, remark, renew, state } from "./dom.js";
import { controls, lack, valuesOf } from "./fields.js";
import { withMenu } from "./menu.js";
import { commandLine, optional } from "./shell.js";
import { sentence } from "./words.js";

/**
 * The functions get the values of the fields, and throw an Objection to values that cannot work.
 * @typedef {object} Change
 * @property {string} title
 * @property {string} verb
 * @property {string} method
 * @property {(values: any) => object} request the call's message, or a promise of it
 * @property {(values: any) => unknown[]} command the words of the equivalent command
 * @property {unknown} [about]
 * @property {unknown[]} [fields] see fields.js; those that are false are left out
 * @property {(form: HTMLFormElement) => unknown} [attach] adds controls of its own
 * @property {(answer: any) => unknown[]} [verdict] makes sentences from the answer to the dry run
 * @property {(values: any, answer: any) => unknown[] | Promise<unknown[]>} [warnings] texts that follow the verdict
 * @property {(failure: Failure) => string} [explain] rewords a refusal; fields may appear because of it
 * @property {(values: any) => Promise<void>} [check] runs after the confirmation, before the change is sent
 * @property {string} [done] the sentence afterwards
 * @property {(answer: any, values: any) => unknown} [result] contents that stay until the dialog is closed
 * @property {boolean} [isGrave]
 * @property {boolean} [hasNoDryRun]
 */
/** @typedef {import("./fields.js").Values} Values */

// Milliseconds without a key before the next dry run.
const TYPING = 300;
const DONE_SHOWN = 8000;

// After these the change may have been made. The same request id makes it safe to ask again.
const UNCERTAIN = ["unreachable", "unavailable", "deadline_exceeded", "canceled", "internal", "unknown"];

let doneTimer = 0;

// Why a change makes no sense, found without a refusal of the broker. The level "notice" is for an unfinished form.
export class Objection extends Error {
  /** @param {string} message */
  constructor(message, level = "bad") {
    super(message);
    this.level = level;
  }
}

/**
 * A button that opens the dialog; nothing for a caller who may not make the change.
 * @param {string} label
 * @param {Change} change
 * @param {string | null} kind its class
 */
export function offer(label, change, kind = null) {
  // Screen readers list buttons without their rows.
  const name = change.title.startsWith(label) ? change.title : `${label}: ${change.title}`;
  return may(change.method) && element("button",
    { type: "button", class: kind ?? (change.isGrave && "destructive"), "aria-label": name,
      onclick: () => new ChangeDialog(change).open() }, label);
}

/**
 * The column for the buttons of each row; none for a caller who may make no such call.
 * @param {string} method
 * @param {(row: any) => unknown} cell
 */
export function offers(method, cell) {
  return may(method)
    && { head: "Actions", kind: "buttons", cell: (/** @type {unknown} */ row) => actions(withMenu(cell(row))) };
}

/**
 * A line for a shell, with a button that copies it.
 * @param {string} line
 */
export function copyable(line) {
  const copy = (/** @type {{ target: Element }} */ { target }) => navigator.clipboard.writeText(line).then(
    () => renew(target, "Copied"), () => getSelection()?.selectAllChildren(target.previousSibling ?? target));
  // A line breaks between options rather than after their hyphens.
  const parts = line.split(/(?<= )(?=--)/).map((part) => element("span", null, part));
  return element("div", { class: "command" },
    element("code", { dir: "ltr", tabindex: "0" }, parts),
    element("button", { type: "button", onclick: copy }, "Copy"));
}

/**
 * Says that something is over, at the edge of the page.
 * @param {string} text
 */
export function announce(text) {
  const place = document.getElementById("done");
  renew(place, element("span", null, text));
  clearTimeout(doneTimer);
  doneTimer = setTimeout(() => renew(place), DONE_SHOWN);
}

/** @param {Error} failure */
function isUncertain(failure) {
  return failure instanceof Failure && UNCERTAIN.includes(failure.code);
}

class ChangeDialog {
  // Rises with each edit: the dry run of earlier values says nothing about the present ones.
  #edition = 0;
  // The request that has passed its dry run.
  #request = {};
  #timer = 0;
  #isSending = false;

  /** @param {Change} change */
  constructor(change) {
    this.change = change;
    this.fields = /** @type {import("./fields.js").Field[]} */ ((change.fields ?? []).filter(Boolean));
    this.dialog = /** @type {HTMLDialogElement} */ (document.getElementById("change"));
    this.verdict = element("div", { class: "verdict", id: "change-verdict", role: "status" });
    this.command = element("div");
    this.inputs = element("fieldset", null, controls(this.fields));
    this.cancel = element("button", { type: "button", onclick: () => this.dialog.close() }, "Cancel");
    this.confirm = element("button",
      { class: change.isGrave ? "grave" : "primary", "aria-describedby": "change-verdict" }, change.verb);
    const onsubmit = (/** @type {Event} */ event) => this.#submitted(event);
    this.form = element("form", { novalidate: true, oninput: () => this.#edited(TYPING), onsubmit },
      this.#heading(), change.about && remark(change.about), this.inputs, this.command,
      element("div", { class: "foot" }, this.verdict, actions(this.cancel, this.confirm)));
  }

  open() {
    this.dialog.replaceChildren(this.form);
    this.dialog.oncancel = (event) => this.#isSending ? event.preventDefault() : undefined;
    // A result may be a secret. The next dialog may be open before this event arrives.
    this.dialog.onclose = () => this.dialog.open || this.dialog.replaceChildren();
    this.change.attach?.(this.form);
    this.dialog.showModal();
    this.#edited(0);
    (this.inputs.querySelector("input:enabled, select:enabled, textarea:enabled") ?? this.cancel).focus();
  }

  #heading() {
    return element("h2", { id: "change-heading" }, this.change.title);
  }

  /** @param {number} pause */
  #edited(pause) {
    clearTimeout(this.#timer);
    const edition = ++this.#edition;
    this.confirm.disabled = true;
    renew(this.confirm, this.change.verb);
    const values = valuesOf(this.form, this.fields);
    const lacking = lack(this.form, this.fields);
    this.#tell("notice", lacking || "Checking…");
    if (lacking) {
      renew(this.command);
      return;
    }
    const refuse = (/** @type {Error} */ failure) => edition === this.#edition && this.#refuse(failure);
    this.#timer = setTimeout(() => this.#tryOut(values, edition).catch(refuse), pause);
  }

  /**
   * @param {Values} values
   * @param {number} edition
   */
  async #tryOut(values, edition) {
    const { method, verdict, hasNoDryRun } = this.change;
    renew(this.command);
    const request = { ...await this.change.request(values), requestId: crypto.randomUUID() };
    const line = commandLine([...this.change.command(values), optional("site", chosen().site)]);
    renew(this.command, remark("Equivalent command"), copyable(line));
    const answer = hasNoDryRun ? null : await call(method, { ...request, validateOnly: true });
    if (edition === this.#edition) {
      const headline = hasNoDryRun ? "This change has no dry run." : "Dry run passed. Nothing has changed yet.";
      this.#tell(hasNoDryRun ? "notice" : "good", headline, verdict?.(answer));
      this.#request = request;
      this.confirm.disabled = false;
      const warnings = await this.change.warnings?.(values, answer) ?? [];
      if (edition === this.#edition) {
        this.verdict.append(...warnings.filter(Boolean).map((text) => element("p", null, state("warning", text))));
      }
    }
  }

  /** @param {Event} event */
  async #submitted(event) {
    event.preventDefault();
    if (this.confirm.disabled || this.#isSending) {
      return;
    }
    const values = valuesOf(this.form, this.fields);
    this.#hold(true);
    const answer = await this.#send(values).catch((failure) => failure);
    this.#hold(false);
    dispatchEvent(new Event("changed"));
    if (!this.form.isConnected) {
      // Browsers close a dialog at the second Escape, whatever the page says.
      announce(`${this.change.title}: ${answer instanceof Error ? answer.message : "done"}.`);
    } else if (!(answer instanceof Error)) {
      await this.#finish(answer, values);
    } else if (isUncertain(answer)) {
      this.#tell("warning", "The change may or may not have been applied.",
        [sentence(answer.message), "It is safe to try again: the change will not be applied twice."]);
      renew(this.confirm, "Try again");
    } else {
      this.#refuse(answer);
      // A check can pass next time with the same values.
      this.confirm.disabled = !(answer instanceof Objection);
      this.cancel.focus();
    }
  }

  /** @param {Values} values */
  async #send(values) {
    await this.change.check?.(values);
    if (!this.form.isConnected) {
      throw new Objection("cancelled");
    }
    return call(this.change.method, this.#request);
  }

  /** @param {boolean} isSending */
  #hold(isSending) {
    this.#isSending = isSending;
    this.inputs.disabled = isSending;
    this.cancel.disabled = isSending;
    this.confirm.setAttribute("aria-disabled", isSending);
  }

  /**
   * @param {unknown} answer
   * @param {Values} values
   */
  async #finish(answer, values) {
    const { result, done = "Done." } = this.change;
    if (result) {
      const close = element("button", { type: "button", class: "primary", onclick: this.cancel.onclick }, "Close");
      this.dialog.replaceChildren(element("div", null,
        this.#heading(), await result(answer, values), element("div", { class: "foot" }, actions(close))));
      this.dialog.querySelector("button")?.focus();
    } else {
      this.dialog.close();
      announce(done);
    }
  }

  /** @param {Error} failure */
  #refuse(failure) {
    if (failure instanceof Objection) {
      this.#tell(failure.level, sentence(failure.message));
      return;
    }
    if (!(failure instanceof Failure)) {
      reportError(failure);
    }
    const isOpen = isUncertain(failure);
    this.#tell("bad", isOpen ? "The change could not be checked." : "The change cannot be applied.", [
      sentence(failure instanceof Failure && this.change.explain?.(failure) || failure.message),
      isOpen && element("button", { type: "button", onclick: () => this.#edited(0) }, "Check again")
    ]);
    valuesOf(this.form, this.fields);
  }

  /**
   * @param {string} level
   * @param {string} headline
   * @param {unknown[]} more
   */
  #tell(level, headline, more = []) {
    renew(this.verdict, element("p", null, state(level, headline)),
      more.filter(Boolean).map((text) => element("p", { class: "more" }, text)));
  }
}
