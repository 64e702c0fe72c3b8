// Join tokens. See dialog.js. The secret of a token is made here, and the site gets nothing but its hash.
import { Objection, copyable } from "./dialog.js";
import { element, remark } from "./dom.js";
import { commandLine, option, optional } from "./shell.js";
import { base64, dayAndTime, id } from "./words.js";

// As in JoinTokenText.java.
const VERSION = 1;
const PURPOSES = { PURPOSE_BROKER: 1, PURPOSE_HOST: 2, PURPOSE_GATEWAY: 3 };
const MOST_BROKERS = 5;
const SECRET_BYTES = 16;
const CHECKSUM_BYTES = 4;

const ABOUT = {
  host: "A host is a machine with a desktop environment that runs user sessions.",
  gateway: "A gateway is the single address that users connect to.",
  broker: "With three brokers, the site keeps working if one fails."
};

// Kinds: host, gateway, broker. Hosts join one of the pools; the first host of a site brings its pool along.
export function addMachine(kind, pools = []) {
  let secret = null;
  const bound = ({ pool }) => pools.length > 0 ? pool : "";
  return {
    title: `Add a ${kind}`, verb: "Create token", method: "EnrollmentService/CreateJoinToken",
    about: `${ABOUT[kind]} It joins with a token that is valid for one day.`,
    fields: [
      kind === "host" && (pools.length > 0
        ? { name: "pool", label: "Pool", kind: "choice", choices: pools.map(({ name }) => [id(name), id(name)]) }
        : { name: "pool", label: "Pool ID", value: "office" }),
      { name: "uses", label: "Maximum number of uses", kind: "number", least: 1, isOptional: true }
    ],
    request: async (values) => {
      if (kind === "host" && !/^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$/.test(values.pool)) {
        throw new Objection("a pool ID must be lowercase letters and digits, with hyphens or dots only between them");
      }
      secret ??= crypto.getRandomValues(new Uint8Array(SECRET_BYTES));
      const pool = bound(values) && `pools/${values.pool}`;
      return {
        joinToken: { purpose: `PURPOSE_${kind.toUpperCase()}`, pool, maxUses: Number(values.uses) },
        secretSha256: base64(await sha256(secret))
      };
    },
    command: (values) => ["token", "create", kind, optional("pool", bound(values)), optional("uses", +values.uses)],
    result: async (answer, values) => {
      const token = await tokenText(answer, secret);
      secret = null;
      return [
        element("p", null, `Install Usher on the new ${kind}, then run this command there as root:`),
        copyable(commandLine([kind, "join", token, kind === "host" && !bound(values) && option("pool", values.pool)])),
        remark(`This token will not be shown again. It expires on ${dayAndTime(answer.joinToken.expireTime)}.`)
      ];
    }
  };
}

export function revoke({ name }) {
  return {
    title: `Revoke token ${id(name)}`, verb: "Revoke", method: "EnrollmentService/RevokeJoinToken", isGrave: true,
    about: "The token can no longer be used. Machines that have already joined are not affected.",
    request: () => ({ name }),
    command: () => ["token", "revoke", id(name), "--yes"]
  };
}

async function tokenText({ joinToken, apiAddresses, authoritySha256, site }, secret) {
  const part = (bytes) => [bytes.length, ...bytes];
  const text = (value) => part(new TextEncoder().encode(value));
  const brokers = apiAddresses.slice(0, MOST_BROKERS);
  const content = Uint8Array.from([
    VERSION, PURPOSES[joinToken.purpose], ...text(site), brokers.length, ...brokers.flatMap(text),
    ...part([...atob(authoritySha256)].map((letter) => letter.charCodeAt(0))), ...text(joinToken.name), ...part(secret)
  ]);
  const whole = base64([...content, ...(await sha256(content)).slice(0, CHECKSUM_BYTES)]);
  return `usher_${whole.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

async function sha256(bytes) {
  return new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
}
