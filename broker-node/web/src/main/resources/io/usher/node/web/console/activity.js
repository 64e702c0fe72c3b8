// Users, sign-ins and decisions, which a site may keep from auditors. The rest of a page is still of use to them.
import { ask } from "./api.js";
import { hasRole } from "./caller.js";

/** As the brokers' ActivityScope. */
export function seesActivity() {
  return hasRole("ROLE_ADMIN", "ROLE_OPERATOR", "ROLE_REPORTER");
}

/**
 * Like ask(), but a refusal for lack of a role gives an empty answer with isHidden.
 * @param {string} method
 * @param {object} request
 * @returns {Promise<any>}
 */
export function askActivity(method, request) {
  return ask(method, request).catch((/** @type {{ code: string }} */ failure) => {
    if (failure.code !== "permission_denied") {
      throw failure;
    }
    return { users: [], signIns: [], decisions: [], isHidden: true };
  });
}
