// The pools that create their hosts from a template: versions, progress and failures. See dialog.js.
import { link } from "./address.js";
import { offer, offers } from "./dialog.js";
import { actions, bdi, card, element, remark, renew, state, table } from "./dom.js";
import { option, optional } from "./shell.js";
import { checkTemplate } from "./template-check.js";
import { clock, count, id, many } from "./words.js";

/** @typedef {{ number: number, template: string, paused: boolean, failure: import("./power.js").Failure }} Version */
/**
 * @typedef {{ current: Version, trial: Version, rollback: Version, restored: boolean, machineCount: number,
 *   trialCount: number, outdatedCount: number, releasedCount: number }} Status
 */
/** @typedef {{ name: string, etag: string, template: string, maxMachines: number, templateStatus: Status }} Pool */

/** @type {{ head: string, kind: string, cell: (pool: Pool) => unknown }[]} */
const COLUMNS = [
  { head: "Pool", kind: "", cell: ({ name }) => element("a", { href: link({ pool: id(name) }) }, id(name)) },
  { head: "Current version", kind: "wrapped", cell: ({ templateStatus }) => versionText(templateStatus.current) },
  { head: "Machines", kind: "", cell: machines },
  { head: "Status", kind: "wrapped", cell: (pool) => status(pool).map((one) => element("div", null, one)) }
];

/**
 * Nothing if no pool has a template, or machines from one.
 * @param {Pool[]} pools
 */
export function templatesCard(pools) {
  const shown = pools.filter(({ template, templateStatus }) => template !== "" || templateStatus.machineCount > 0);
  const buttons = offers("PoolService/ResumePool", (/** @type {Pool} */ pool) => {
    const { rollback } = pool.templateStatus;
    return [
      isPaused(pool.templateStatus) && offer("Resume", resumePool(pool)),
      element("button", { type: "button", "aria-label": `Check the template of pool ${id(pool.name)}`,
        onclick: () => check(pool) }, "Check"),
      rollback.number > 0 && offer("Roll back", rollBack(pool))
    ];
  });
  return shown.length > 0
    && card("Templates", table("Templates", [...COLUMNS, buttons], shown, (/** @type {Pool} */ { name }) => name));
}

/**
 * The remark on a pool that creates fewer machines than it should, if it does.
 * @param {Pool} pool
 */
export function pausedRemark({ template, templateStatus }) {
  return Boolean(template) && isPaused(templateStatus)
    && { level: "warning", text: templateStatus.restored ? "paused since the restore" : "paused after failed clones" };
}

/** @param {Status} status */
function isPaused({ current, trial, restored }) {
  return restored || current.paused || trial.paused;
}

/** @param {Version} version */
function versionText({ number, template }) {
  return number > 0 ? `${number} (${template})` : "none";
}

/** @param {Pool} pool */
function machines({ template, maxMachines, templateStatus: { machineCount, releasedCount } }) {
  return [
    count(machineCount), template !== "" && ` of at most ${count(maxMachines)}`,
    releasedCount > 0 && element("small", null, `${many(releasedCount, "personal desktop")} without an owner`)
  ];
}

/** @param {Pool} pool */
function status({ template, maxMachines, templateStatus }) {
  const { current, trial, restored, machineCount, trialCount, outdatedCount } = templateStatus;
  const remarks = [
    restored && state("warning", "Paused since the site was restored or rolled back. Check, then resume."),
    trial.number > 0 && state("notice", `Trying version ${versionText(trial)}`
      + (trialCount === 0 && machineCount >= maxMachines ? "; the pool is full, and a trial needs one machine" : "")),
    ...[current, trial].filter(({ failure }) => failure.count > 0).map(failureText),
    outdatedCount > 0 && state("notice", `${many(outdatedCount, "machine")} to ${template ? "replace" : "delete"}`)
  ].filter(Boolean);
  return remarks.length > 0 ? remarks : [template ? state("good", "Up to date") : "No template"];
}

/** @param {Version} version */
function failureText({ number, paused, failure }) {
  return state(paused ? "bad" : "warning", [
    `Version ${number} ${paused ? "is paused after" : "has had"} ${many(failure.count, "failed clone")}, the latest`,
    ` at ${clock(failure.failureTime)}: `, bdi(failure.reason)
  ]);
}

/**
 * A check changes nothing, so it begins at once.
 * @param {Pool} pool
 */
async function check({ name }) {
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("change"));
  const result = element("div", { role: "status" }, remark("Checking…"));
  dialog.replaceChildren(element("form", { method: "dialog" },
    element("h2", { id: "change-heading" }, `Check the template of pool ${id(name)}`), result,
    element("div", { class: "foot" }, actions(element("button", null, "Close")))));
  dialog.oncancel = null;
  dialog.showModal();
  try {
    renew(result, checkResult(await checkTemplate(name)));
  } catch (failure) {
    renew(result, state("bad", /** @type {Error} */ (failure).message));
  }
}

/** @param {{ template: string, problems: string[], unknownMachines: string[] }} answer */
function checkResult({ template, problems, unknownMachines }) {
  return [
    problems.length === 0 && element("p", null, state("good", `${template} has passed the check.`)),
    problems.map((problem) => element("p", null, state("bad", bdi(problem)))),
    unknownMachines.length > 0 && element("p", null, state("warning", [
      "This site has created machines that no host has. Delete them on the hypervisor once nobody needs their files: ",
      bdi(unknownMachines.join(", "))
    ]))
  ];
}

/** @param {Pool} pool */
export function resumePool({ name, templateStatus: { restored } }) {
  return {
    title: `Resume pool ${id(name)}`, verb: "Resume", method: "PoolService/ResumePool", done: "Resumed.",
    about: restored
      ? "The pool creates and deletes machines again. Machines that are newer than the backup do not count towards "
        + "its maximum; Check lists them."
      : "The pool tries again now, and deletes the failed clone that it has kept.",
    request: () => ({ name }),
    command: () => ["pool", "resume", id(name)]
  };
}

/** @param {Pool} pool */
export function rollBack({ name, etag, templateStatus: { rollback } }) {
  return {
    title: `Roll back pool ${id(name)}`, verb: "Roll back", method: "PoolService/UpdatePool", done: "Rolling back.",
    about: `Returns to version ${versionText(rollback)}. Nobody is logged off.`,
    request: () => ({ pool: { name, etag, template: rollback.template }, updateMask: "template" }),
    command: () => ["pool", "update", id(name), option("template", rollback.template), optional("etag", etag)]
  };
}
