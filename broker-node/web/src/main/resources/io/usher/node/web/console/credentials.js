// The credentials of programs. The command line creates and rotates them, since it makes their keys.
import { ask, now } from "./api.js";
import { copyable, offer, offers } from "./dialog.js";
import { card, element, heading, remark, state, table } from "./dom.js";
import { id, plain } from "./words.js";
import { dateAndTime } from "./zone.js";

/**
 * @typedef {{ name: string, role: string, expireTime: number, overlapEndTime?: number, rotationDue: boolean
 *   }} Credential
 */

/** @type {{ head: string, kind?: string, cell: (credential: Credential) => unknown }[]} */
const COLUMNS = [
  { head: "Program", cell: ({ name }) => id(name) },
  { head: "Role", cell: ({ role }) => plain(role, "ROLE_") },
  { head: "State", cell: validity },
  { head: "Expires", cell: ({ expireTime }) => dateAndTime(expireTime) },
  {
    head: "Old key expires", kind: "wide",
    cell: ({ overlapEndTime }) => overlapEndTime ? dateAndTime(overlapEndTime) : ""
  }
];

export function read() {
  // A site has at most 200.
  return ask("EnrollmentService/ListCredentials", { pageSize: 1000 });
}

/** @param {{ credentials: Credential[] }} data */
export function show({ credentials }) {
  const buttons = offers("EnrollmentService/RevokeCredential",
    (/** @type {Credential} */ credential) => [offer("Revoke", revokeCredential(credential))]);
  return [
    heading("Credentials"),
    card("Programs with access", credentials.length > 0
      ? table("Credentials", [...COLUMNS, buttons], credentials, (/** @type {Credential} */ { name }) => name)
      : remark("No credentials yet.")),
    card("Create or rotate a credential",
      element("p", null, "For Prometheus, with a scrape configuration:"),
      copyable("usher credential create prometheus --prometheus"),
      element("p", null, "For a program that calls the API:"),
      copyable("usher credential create NAME --role auditor --for 365d"),
      element("p", null, "Before it expires, get new files. The old ones work for one more day:"),
      copyable("usher credential rotate NAME"))
  ];
}

/** @param {{ name: string }} credential */
export function revokeCredential({ name }) {
  return {
    title: `Revoke credential ${id(name)}`, verb: "Revoke", method: "EnrollmentService/RevokeCredential", isGrave: true,
    about: "The program loses its access at once, also on open connections. This cannot be undone.",
    request: () => ({ name }),
    command: () => ["credential", "revoke", id(name), "--yes"]
  };
}

/** @param {Credential} credential */
function validity({ rotationDue, expireTime }) {
  if (!rotationDue) {
    return state("good", "valid");
  }
  return expireTime > now() ? state("warning", "expires soon") : state("bad", "expired");
}
