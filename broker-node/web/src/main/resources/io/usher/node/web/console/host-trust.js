// The recorded identity of an agentless host, and the consent to a new one. See dialog.js.
import { offer } from "./dialog.js";
import { id } from "./words.js";

/** @typedef {{ certificateSha256: string, nla: boolean }} Identity */
/** @typedef {{ trusted: Identity, proof: string, presented: Identity, changed: boolean }} Trust */

const PROOFS = new Map([
  ["PROOF_NONE", "first use"], ["PROOF_CA", "CA"], ["PROOF_KERBEROS", "Kerberos"],
  ["PROOF_ADMINISTRATOR", "administrator"], ["PROOF_MISSING", "not yet"]
]);

/** @param {Identity} identity */
function describe({ certificateSha256, nla }) {
  const groups = certificateSha256.match(/.{8}/g);
  return groups ? `SHA-256 ${groups.join(" ")}, ${nla ? "with" : "without"} NLA` : "no certificate";
}

/** @param {{ trust: Trust }} host */
export function trustFacts({ trust: { trusted, proof, presented, changed } }) {
  return PROOFS.has(proof)
    ? [[`Trusted (${PROOFS.get(proof)})`, describe(trusted)], ["Presented", changed ? describe(presented) : ""]]
    : [];
}

/** @param {{ name: string, trust: Trust }} host */
export function trustButton({ name, trust: { trusted, presented, changed } }) {
  return changed && offer("Trust", trustHost(name, trusted, presented));
}

/**
 * @param {string} name
 * @param {Identity} trusted
 * @param {Identity} presented
 */
export function trustHost(name, trusted, presented) {
  const { certificateSha256, nla } = presented;
  return {
    title: `Trust the new identity of ${id(name)}`, verb: "Trust", isGrave: true,
    method: "HostIdentityService/TrustHost", done: "The new identity is trusted.",
    about: "Compare the fingerprint on the host first: whoever has this certificate will receive users’ passwords.",
    request: () => ({ name, identity: { certificateSha256, nla } }),
    command: () => ["host", "trust", id(name),
      certificateSha256 ? ["--certificate", certificateSha256, nla ? "--nla" : "--no-nla"] : "--yes"],
    verdict: () => [`Trusted so far: ${describe(trusted)}.`, `Presented: ${describe(presented)}.`],
    warnings: () => trusted.nla && !nla ? ["The host no longer uses NLA. A renewal does not cause that."] : []
  };
}
