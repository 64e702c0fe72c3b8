/*
 * The one way in which this page changes anything: a dialog that has the broker try the change without making it, shows
 * the verdict and the command that would do the same, and then makes it.
 *
 * change.js describes a change.
 */
import { chosen } from "./address.js";
import { Failure, call } from "./api.js";
import { NO_PRIMARY, lacksPrimary } from "./availability.js";
import { may } from "./caller.js";
import { checked, explanation, faultyFields, isFinal, isRebased } from "./change.js";
import { offerToSend, verdictOn } from "./consequences.js";
import { controls, lack, markInvalid, valuesOf } from "./controls.js";
import { guardEdits } from "./discard.js";
import { actions, element, remark, renew, state } from "./dom.js";
import { withMenu } from "./menu.js";
import { commandLine, optional } from "./shell.js";
import { sentence } from "./words.js";

// Milliseconds without a key before the next dry run.
const TYPING = 300;
const DONE_SHOWN = 8000;

// After these the change may have been made. The same request id makes it safe to ask again.
const UNCERTAIN = ["unreachable", "unavailable", "deadline_exceeded", "canceled", "internal", "unknown"];

let doneTimer = 0;

// Why a change makes no sense, found without a refusal of the broker. The level "notice" is for an unfinished form.
export class Objection extends Error {
  constructor(message, level = "bad") {
    super(message);
    this.level = level;
  }
}

// A button that opens the dialog; nothing for a caller who may not make the change.
export function offer(label, change, kind) {
  // Screen readers list buttons without their rows.
  const name = change.title.startsWith(label) ? change.title : `${label}: ${change.title}`;
  return may(change.method) && element("button",
    { type: "button", class: kind ?? (change.isGrave && "destructive"), "aria-label": name,
      onclick: () => new ChangeDialog(change).open() }, label);
}

// The column for the buttons of each row; none for a caller who may make no such call.
export function offers(method, cell) {
  return may(method) && { head: "Actions", kind: "buttons", cell: (row) => actions(withMenu(cell(row))) };
}

// A line for a shell, with a button that copies it.
export function copyable(line) {
  const copy = ({ target }) => navigator.clipboard.writeText(line).then(
    () => renew(target, "Copied"), () => getSelection().selectAllChildren(target.previousSibling));
  // A line breaks between options rather than after their hyphens.
  const parts = line.split(/(?<= )(?=--)/).map((part) => element("span", null, part));
  return element("div", { class: "command" },
    element("code", { dir: "ltr", tabindex: "0" }, parts),
    element("button", { type: "button", onclick: copy }, "Copy"));
}

// Says that something is over, at the edge of the page.
export function announce(text) {
  const place = document.getElementById("done");
  renew(place, element("span", null, text));
  clearTimeout(doneTimer);
  doneTimer = setTimeout(() => renew(place), DONE_SHOWN);
}

class ChangeDialog {
  // Rises with each edit: the dry run of earlier values says nothing about the present ones.
  #edition = 0;
  // The request that has passed its dry run.
  #request = null;
  #timer = 0;
  #isSending = false;

  constructor(change) {
    this.change = change;
    this.fields = (change.fields ?? []).filter(Boolean);
    this.dialog = document.getElementById("change");
    this.verdict = element("div", { class: "verdict", id: "change-verdict", role: "status" });
    this.command = element("div");
    this.consent = element("div", { class: "consent" });
    this.inputs = element("fieldset", null, controls(this.fields));
    this.cancel = element("button", { type: "button", onclick: () => this.dialog.close() }, "Cancel");
    this.confirm = element("button",
      { class: change.isGrave ? "grave" : "primary", "aria-describedby": "change-verdict" }, change.verb);
    this.form = element("form",
      { novalidate: true, oninput: () => this.#edited(TYPING), onsubmit: (event) => this.#submitted(event) },
      this.#heading(), change.about && remark(change.about), this.inputs, this.command,
      element("div", { class: "foot" }, this.verdict, this.consent, actions(this.cancel, this.confirm)));
  }

  open() {
    this.dialog.replaceChildren(this.form);
    this.dialog.oncancel = (event) => this.#isSending ? event.preventDefault() : undefined;
    // A result may be a secret. The next dialog may be open before this event arrives.
    this.dialog.onclose = () => this.dialog.open || this.dialog.replaceChildren();
    this.change.attach?.(this.form);
    this.dialog.showModal();
    this.#edited(0);
    const entered = () => JSON.stringify(valuesOf(this.form, this.fields));
    const untouched = entered();
    guardEdits(this.dialog, () => this.form.isConnected && !this.#isSending && entered() !== untouched);
    (this.inputs.querySelector("input:enabled, select:enabled, textarea:enabled") ?? this.cancel).focus();
  }

  #heading() {
    return element("h2", { id: "change-heading" }, this.change.title);
  }

  #edited(pause) {
    clearTimeout(this.#timer);
    const edition = ++this.#edition;
    this.confirm.disabled = true;
    renew(this.consent);
    renew(this.confirm, this.change.verb);
    const values = valuesOf(this.form, this.fields);
    if (lacksPrimary()) {
      this.#tell("bad", "Nothing can be changed now.", [sentence(NO_PRIMARY), this.#again()]);
      return;
    }
    const lacking = lack(this.form, this.fields);
    this.#tell("notice", lacking || "Checking…");
    if (lacking) {
      renew(this.command);
      return;
    }
    const refuse = (failure) => edition === this.#edition && this.#refuse(failure);
    const rebase = async (failure) => await isRebased(this.change, failure, values)
      ? edition === this.#edition && this.#edited(0) : refuse(failure);
    this.#timer = setTimeout(() => this.#tryOut(values, edition).catch(rebase).catch(refuse), pause);
  }

  #again() {
    return element("button", { type: "button", onclick: () => this.#edited(0) }, "Check again");
  }

  async #tryOut(values, edition) {
    const { method, verdict, hasNoDryRun } = this.change;
    renew(this.command);
    const request = { ...await this.change.request(values), requestId: crypto.randomUUID() };
    const line = commandLine([...this.change.command(values), optional("site", chosen().site)]);
    renew(this.command, remark("Equivalent command"), copyable(line));
    const answer = hasNoDryRun ? null : await call(method, { ...request, validateOnly: true });
    const remarks = await verdict?.(answer, values);
    if (edition === this.#edition) {
      this.#tell(...verdictOn(answer, remarks));
      this.#request = offerToSend(request, answer, this);
      const warnings = await this.change.warnings?.(values, answer) ?? [];
      if (edition === this.#edition) {
        this.verdict.append(...warnings.filter(Boolean).map((warning) => element("p", null, state("warning", warning))));
      }
    }
  }

  async #submitted(event) {
    event.preventDefault();
    if (this.confirm.disabled || this.#isSending) {
      return;
    }
    const values = valuesOf(this.form, this.fields);
    this.#hold(true);
    const answer = await checked(this.change, values, this.form)
      .then(() => this.#send(values)).catch((failure) => failure);
    this.#hold(false);
    dispatchEvent(new Event("changed"));
    if (!this.form.isConnected) {
      // Browsers close a dialog at the second Escape, whatever the page says.
      announce(`${this.change.title}: ${answer instanceof Error ? answer.message : "done"}.`);
    } else if (!(answer instanceof Error)) {
      await this.#finish(answer, values);
    } else if (answer.reason === "CONFIRMATION_REQUIRED") {
      this.#edited(0);
    } else if (UNCERTAIN.includes(answer.code) && answer.reason !== "NO_PRIMARY") {
      this.#tell("warning", "The change may or may not have been applied.",
        [sentence(explanation(this.change, answer)), "It is safe to try again: the change will not be applied twice."]);
      renew(this.confirm, "Try again");
    } else {
      this.#refuse(answer);
      this.confirm.disabled = isFinal(answer);
      this.cancel.focus();
    }
  }

  #send(values) {
    return call(this.change.method, this.#request).catch(async (failure) => {
      if (!await isRebased(this.change, failure, values)) {
        throw failure;
      }
      // Without the confirmation, which was for the consequences of another state.
      this.#request = { ...await this.change.request(values), requestId: crypto.randomUUID() };
      return this.#send(values);
    });
  }

  #hold(isSending) {
    this.#isSending = isSending;
    this.inputs.disabled = isSending;
    this.cancel.disabled = isSending;
    this.confirm.setAttribute("aria-disabled", isSending);
  }

  async #finish(answer, values) {
    const { result, done = "Done." } = this.change;
    if (result) {
      const close = element("button", { type: "button", class: "primary", onclick: this.cancel.onclick }, "Close");
      this.dialog.replaceChildren(element("div", null,
        this.#heading(), await result(answer, values), element("div", { class: "foot" }, actions(close))));
      this.dialog.querySelector("button").focus();
    } else {
      this.dialog.close();
      announce(done);
    }
  }

  #refuse(failure) {
    markInvalid(this.form, faultyFields(this.change, failure));
    if (failure instanceof Objection) {
      this.#tell(failure.level, sentence(failure.message));
      valuesOf(this.form, this.fields);
      return;
    }
    if (!(failure instanceof Failure)) {
      reportError(failure);
    }
    const isOpen = UNCERTAIN.includes(failure.code);
    const headline = failure.reason === "NO_PRIMARY" ? "Nothing can be changed now."
      : isOpen ? "The change could not be checked." : "The change cannot be applied.";
    this.#tell("bad", headline, [
      sentence(explanation(this.change, failure)),
      isOpen && this.#again()
    ]);
    valuesOf(this.form, this.fields);
  }

  #tell(level, headline, more = []) {
    renew(this.verdict, element("p", null, state(level, headline)),
      more.filter(Boolean).map((text) => element("p", { class: "more" }, text)));
  }
}
