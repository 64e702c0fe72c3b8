// Asks the driver about a template that was entered in a form, since the brokers accept any name.
import { ask } from "./api.js";
import { Objection } from "./dialog.js";

// A driver may wait for a hypervisor that does not answer.
const TIMEOUT = 45_000;

/** A broker runs only two checks at a time, and each pause in typing asks for one. */
let previous = Promise.resolve();

/**
 * @param {string} name of the pool
 * @param {string} [template] by default, that of the pool
 * @returns {Promise<{ template: string, problems: string[], unknownMachines: string[] }>}
 */
export function checkTemplate(name, template) {
  const answer = previous.then(() => ask("PoolService/CheckTemplate", { name, template }, TIMEOUT));
  // The caller gets the failure.
  previous = answer.then(() => {}, () => {});
  return answer;
}

/** @param {{ name: string, template: string }} pool */
export function templateCheck(pool) {
  let hasFailed = false;
  let passed = pool.template;
  return {
    field: { name: "skipCheck", label: "Use it although its check failed", kind: "flag", when: () => hasFailed },

    /** @type {(template: string, isSkipped: boolean) => Promise<void>} */
    async require(template, isSkipped) {
      if (template && template !== passed && !isSkipped) {
        const { problems } = await checkTemplate(pool.name, template);
        hasFailed = problems.length > 0;
        if (hasFailed) {
          throw Object.assign(new Objection(`“Template”: ${problems.join("; ")}`), { fieldName: "template" });
        }
        passed = template;
      }
    }
  };
}
