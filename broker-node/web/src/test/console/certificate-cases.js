// The files for the upload of a certificate in commands.js.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** @param {string} name */
function chosen(name) {
  const bytes = readFileSync(name);
  return { name, size: bytes.length, arrayBuffer: async () => bytes };
}

export function certificateFiles() {
  execFileSync("openssl", [
    "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=desk",
    "-addext", "subjectAltName=DNS:desk.example", "-keyout", "my desk.key", "-outform", "DER", "-out", "my desk.cer"
  ], { stdio: "pipe" });
  return { certificate: chosen("my desk.cer"), key: chosen("my desk.key") };
}
