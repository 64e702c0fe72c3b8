// The console's texts for audit values, conditions and mistyped names. commands.js runs this.
import assert from "node:assert/strict";
import { meet } from "./caller.js";
import { conditionTroubles } from "./conditions.js";
import { valueName } from "./names.js";
import { closeTo } from "./spelling.js";

const RULES = "[{id=a effect=ALLOW criteria=[{kind=GROUP negated=false objects=[x, y]}, "
  + "{kind=CLIENT_OS negated=true objects=[win*]}]}, {id=b effect=DENY criteria=[]}]";
const rules = (value) => valueName("settings.filter.rules", value);
assert.equal(rules(RULES), "a: allow; group=x|y; not client-os=win*, b: deny");
assert.equal(rules(`${RULES.slice(0, 90)}...`), "a: allow; group=x|y …");
assert.equal(rules("[]"), "none");
assert.equal(valueName("settings.labels", "[{key=gpu value=yes}, {key=os value=bsd}]"), "gpu=yes, os=bsd");
assert.equal(valueName("settings.blockedTransfers", "[FILES_TO_HOST]"), "files-to-host");
assert.equal(valueName("description", "[{key=a value=b}]"), "[{key=a value=b}]");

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
