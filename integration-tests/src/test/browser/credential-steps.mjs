// The credentials of programs in the console.
import { act, confirm, fitsEverywhere, row, visit } from "./console-steps.mjs";

// PKCS #10 for a key that was thrown away.
const certificateRequest =
  "MIHFMG4CAQAwDDEKMAgGA1UEAwwBeDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABDB419enc9NGEAZPQ13IuiU6Hm7lrnuFwF8H"
  + "9PwKLB0dyp/1nYGGsWM6X5jan+Pv2gagKz9BuL33OpuvQsKiLimgADAKBggqhkjOPQQDAgNHADBEAiB2RVfFNmQVfkUDURScblvD"
  + "ngSVQAeHBQaQQ5u/6OmOFAIgV/p89yyg8upl/MRIlA4iuYTwJliU68zS/T8/cvp51Uc=";

export async function revokeACredential(page, call) {
  for (const [credentialId, role] of [["prometheus", "ROLE_AUDITOR"], ["siem", "ROLE_REPORTER"]]) {
    await call("EnrollmentService/CreateCredential", { credentialId, role, certificateRequest });
  }
  await call("EnrollmentService/RotateCredential", { name: "credentials/siem", certificateRequest });
  await visit(page, "Credentials");
  await row(page, "siem").getByText("reporter").waitFor();
  await fitsEverywhere(page, "credentials");
  await act(row(page, "siem"), /^Revoke/);
  await confirm(page, "Revoke");
  await row(page, "siem").waitFor({ state: "detached" });
  await row(page, "prometheus").getByText("valid").waitFor();
}
