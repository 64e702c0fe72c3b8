// What hosts say about their applications. Names, commands and icons come from hosts, and are shown only as data.
import { ask } from "./api.js";

/**
 * @typedef {object} Application
 * @property {string} id
 * @property {string} displayName
 * @property {string} commandLine
 * @property {string} iconHost The host to ask for the icon; empty if there is no icon.
 * @property {{count: number}} missingHosts
 */

/** @typedef {{applications: Application[], answeredHostCount: number, warnings: string[]}} Listing */

/**
 * Lists the applications of a pool.
 * @param {string} pool
 * @returns {Promise<Listing>}
 */
export function listApplications(pool) {
  return /** @type {Promise<Listing>} */ (ask("ApplicationService/ListInstalledApplications", { pool }));
}

/** @type {WeakMap<Application, string>} */
const icons = new WeakMap();

/**
 * Returns the icon as a data URL; empty if there is none.
 * @param {Application} application
 * @returns {Promise<string>}
 */
export async function iconOf(application) {
  if (application.iconHost && !icons.has(application)) {
    const request = { host: application.iconHost, application: application.id };
    icons.set(application, (await ask("ApplicationService/GetApplicationIcon", request)).icon);
  }
  return icons.get(application) ?? "";
}

/**
 * Returns warnings about hosts that cannot start an application. Never fails, since publishing does not depend on it.
 * @param {{commandLine: string, pools: string[], requiredLabels?: object[]}} resource
 * @param {Application | null} [chosen] What the command line was taken from.
 * @returns {Promise<string[]>}
 */
export async function hostWarnings({ commandLine, pools, requiredLabels = [] }, chosen) {
  if (!commandLine) {
    return [];
  }
  const application = chosen?.commandLine === commandLine ? chosen.id : "";
  return ask("ApplicationService/CheckApplication", { pools, commandLine, application, requiredLabels }).then(
    ({ warnings }) => warnings,
    (failure) => [`Could not check the hosts: ${failure.message}.`]);
}
