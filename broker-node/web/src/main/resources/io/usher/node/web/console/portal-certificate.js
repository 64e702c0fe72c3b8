// The upload of a certificate for all portals. See dialog.js.
import { Objection } from "./dialog.js";
import { option } from "./shell.js";
import { base64 } from "./words.js";

/** @typedef {{ certificate: File, key: File | "", chain: File | "", password: string, names: string }} Values */

/** All files together; in base64 they still fit into a request. */
const MAX_KIB = 64;

const isPfx = (/** @type {Values} */ { certificate }) => /\.(pfx|p12|pkcs12)$/i.test(certificate.name);
const keyOf = (/** @type {Values} */ values) => isPfx(values) ? "" : values.key;
const namesOf = (/** @type {Values} */ { names }) => names.split(/[\s,]+/).filter(Boolean);

const FIELDS = [
  { name: "certificate", label: "Certificate file", kind: "file", hint: "PEM, DER, PKCS #7, or PFX (.pfx, .p12)." },
  { name: "password", label: "Password of the PFX file", kind: "password", isOptional: true, when: isPfx },
  {
    name: "key", label: "Key file", kind: "file", isOptional: true, hint: "If the key is in a file of its own.",
    when: (/** @type {Values} */ values) => !isPfx(values)
  },
  { name: "chain", label: "Chain file", kind: "file", isOptional: true, hint: "If the issuers are in a further file." },
  {
    name: "names", label: "DNS names", isOptional: true,
    hint: "The names that users type. Default: the portal's present names, or else those in the certificate."
  }
];

export function uploadCertificate() {
  return {
    title: "Upload certificate", verb: "Install", method: "SiteConfigService/InstallPortalCertificate", fields: FIELDS,
    about: "All portals present it within seconds. The key is stored encrypted, and is never shown.",
    done: "Certificate installed.",
    request: async (/** @type {Values} */ values) =>
      ({ files: await filesOf(values), password: isPfx(values) ? values.password : "", dnsNames: namesOf(values) }),
    command: (/** @type {Values} */ values) => {
      const key = keyOf(values);
      return [
        "site", "install-certificate", `./${values.certificate.name}`, key && `./${key.name}`,
        values.chain && option("chain", `./${values.chain.name}`), namesOf(values).map((name) => option("name", name))
      ];
    },
    verdict: (/** @type {{ dnsNames: string[], expireTime: number, notes: string[] }} */ answer) => [
      `Valid for ${answer.dnsNames.join(", ")} until ${new Date(answer.expireTime).toISOString().slice(0, 10)}.`,
      ...answer.notes
    ]
  };
}

/** @param {Values} values */
function filesOf(values) {
  const files = [values.certificate, keyOf(values), values.chain].flatMap((file) => file ? [file] : []);
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_KIB * 1024) {
    throw new Objection(`the files are larger than ${MAX_KIB} KiB; choose only the certificate, its key and its chain`);
  }
  return Promise.all(files.map(async (file) =>
    ({ name: file.name, content: base64(new Uint8Array(await file.arrayBuffer())) })));
}
