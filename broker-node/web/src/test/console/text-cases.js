// The console's texts for conditions and mistyped names. commands.js runs this.
import assert from "node:assert/strict";
import { meet } from "./caller.js";
import { conditionTroubles } from "./conditions.js";
import { closeTo } from "./spelling.js";

meet({ roles: ["ROLE_ADMIN"] });
const shown = (type, message) => {
  const [{ text, view }] = conditionTroubles({ conditions: [{ type, message }] });
  return [text, view];
};
assert.deepEqual(shown("security-settings", "x; run 'usher site config set security.enroll-until=DATE'"),
  ["x; set “Self-enrollment ends on” under Settings", "settings"]);
assert.deepEqual(shown("access-changed", "x; run 'usher site config unset upgrade.review'"),
  ["x; run 'usher site config unset upgrade.review'", undefined]);
assert.deepEqual(shown("redundancy", "x; set one with 'usher site set-address'"),
  ["x; set one under Settings", "settings"]);
assert.deepEqual(shown("backups-not-scheduled", "x; run 'usher backup schedule'"), ["x; go to Backups", "backups"]);
assert.deepEqual(shown("clock", "x; run 'usher cluster set-time'"), ["x; run 'usher cluster set-time'", "brokers"]);
assert.deepEqual(shown("other", "x"), ["x", undefined]);

assert.deepEqual(closeTo("Ana", ["hanna", "anna", "ana", "naa"]), ["anna", "naa"]);
assert.deepEqual(closeTo("finanse", ["fiancee", "finance", "france"]), ["finance"]);
