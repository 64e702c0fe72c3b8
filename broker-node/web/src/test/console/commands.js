// Fills in every form of the console for the site in site.json, and writes down the calls and the commands that it
// shows for them. ConsoleCommandsTest carries out both.
import assert from "node:assert/strict";
import { webcrypto } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { cancelWait, disconnect, end, logOff, logOffHost, message, reset, restart } from "./assist.js";
import { undo } from "./audit.js";
import { editBranding } from "./branding.js";
import { certificateFiles } from "./certificate-cases.js";
import { promote } from "./brokers.js";
import { CALLS, ROLES } from "./contract.js";
import { revokeCredential } from "./credentials.js";
import { drain, newPool, open, removeHost } from "./drain.js";
import { defaults } from "./fields.js";
import { removeGateway } from "./gateways.js";
import { addMachine, revoke } from "./join.js";
import { moreForms } from "./more-forms.js";
import { dropRule, setRule } from "./notification-form.js";
import { dropSchedule, plan } from "./plan.js";
import { editPool } from "./pool-form.js";
import { trustHost } from "./host-trust.js";
import { endJobs } from "./host-usage.js";
import { editPower } from "./power-form.js";
import { resetHost, setMachine, startHost, stopHost } from "./power.js";
import { resumePool, rollBack } from "./templates.js";
import { edit, publish, withdraw } from "./resource-form.js";
import { grantRole, revokeRole } from "./roles.js";
import { editSchedule } from "./schedule-form.js";
import { commandLine } from "./shell.js";
import { uploadCertificate } from "./portal-certificate.js";
import { resetFactors } from "./second-factor.js";
import { signOut, unlock } from "./sign-ins.js";

globalThis.crypto ??= webcrypto;
process.env.TZ = "Europe/Berlin";

const AWKWARD = `-it's "5 o'clock"; $(echo no) \`echo no\` $HOME \\ * ~ !! #1 a=b, grüße`;

const { header, sessions, resources, queueEntries, pools: listedPools } =
  Object.assign({}, ...JSON.parse(readFileSync("site.json")));
const of = (user) => sessions.find((session) => session.user === user);
const resource = (id) => resources.find(({ name }) => name === `resources/${id}`);
const next = (changes) => `${Number(header.revision) + changes}-0`;

const pools = [{ name: "pools/office", minOpenHosts: 1 }, { name: "pools/lab", minOpenHosts: 0 }];
const site = { pools, folders: [{ name: "folders/writing" }], rules: [] };
const rule = { name: "notificationRules/full", measure: "MEASURE_SEATS", pool: "", above: 90, holdTime: 300 };

// As api.js reads it. Without an etag for the second change.
const lab = { ...listedPools.find(({ name }) => name === "pools/lab"), lingerTimeout: null, disconnectedTimeout: null,
  idleTimeout: null };
const inherited = { maxSessionsPerHost: 250, disconnectedTimeout: 0, lingerTimeout: 0 };
const timedLab = { ...lab, etag: "", maxSessionsPerHost: 7, disconnectedTimeout: 28800, lingerTimeout: 0 };

const daily = {
  name: "schedules/daily", etag: "", pool: "pools/office", startTime: null, recurrence: "0 2 * * *",
  timeZone: "Europe/Berlin", steps: [{ offset: -900, action: "ACTION_DRAIN", text: "" }], batchSize: 0,
  allowBelowMinimum: false
};
const poweredLab = { ...lab, etag: "", stopDelay: 900, startTimeout: 300, template: "", maxMachines: 0 };
const scheduled = { scheduledMinimums: [{ window: "daily 08:00-09:00", hosts: 1 }], holidays: ["2027-01-01"] };

const unbranded = { title: "", logo: "", color: "", signInNotice: "", helpDesk: "", etag: "" };

// One white pixel.
const png = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGP4DwABAQEAsTj2FAAAAABJRU5ErkJggg==", "base64");
const file = { name: "my logo.png", size: png.length, arrayBuffer: async () => png };
writeFileSync(file.name, png);

const FORMS = [
  [addMachine("host", pools), { pool: "lab", uses: "3" }],
  [newPool(), { id: "kiosk" }],
  [undo({ position: next(2), command: "CreatePool", changes: [], details: [] })],
  [revoke({ name: `joinTokens/${next(1)}` })],
  [addMachine("host"), { pool: "first" }],
  [addMachine("gateway")],
  [revokeCredential({ name: "credentials/siem" })],
  [addMachine("broker"), { uses: "2" }],
  [newPool(), { id: "cad", description: AWKWARD, method: "BALANCING_METHOD_DEPTH_FIRST", seats: "4" }],
  [message({ session: of("alice").name, user: "alice" }), { title: "@title", text: AWKWARD }],
  [message({ host: "hosts/h1" }), { text: "'" }],
  [message({ pool: "pools/office" }), { text: "=ls" }],
  [cancelWait(queueEntries[0])],
  [disconnect(of("alice"))],
  [logOff(of("bob"))],
  [reset(of("dave"))],
  [end(of("carol"))],
  [logOffHost({ name: "hosts/h1" })],
  [drain("hosts/h1", pools[0])],
  [drain("hosts/h2", pools[0]), { untilRestart: true, below: true }],
  [open("hosts/h1")],
  [drain("pools/lab", pools[1]), { untilRestart: true }],
  [drain("pools/office", pools[0]), { below: true }],
  [open("pools/office")],
  [restart({ name: "hosts/h2" })],
  [removeHost({ name: "hosts/l2" })],
  [publish(site), { id: "pictured", icon: "file", file }],
  [publish(site), { id: "plain", icon: "mail", commandLine: "typed, and then the kind was changed" }],
  [publish(site), {
    id: "sheets", kind: "KIND_APPLICATION", commandLine: AWKWARD, displayName: AWKWARD, spare: "pools/lab",
    folder: "folders/writing", groups: "staff\n cn=sales team,ou=bremen \n"
  }],
  [edit(resource("writer"), site), { state: "STATE_MAINTENANCE", maintenanceMessage: AWKWARD, groups: "authors" }],
  [edit(resource("locked"), site), { displayName: "", folder: "", groups: "", pool: "pools/lab", icon: "" }],
  [withdraw(resource("render"))],
  [plan(pools), { id: "once", moment: "2026-07-01T22:30", work: "restart", text: `a: ${AWKWARD}`, below: true }],
  [plan(pools), { id: "monthly", pool: "pools/lab", repeat: "6#1", time: "03:05", work: "log-off", below: true }],
  [plan(pools), { id: "daily", repeat: "*" }],
  [plan(pools), { id: "rolling", repeat: "0", work: "restart", batch: "2" }],
  [editSchedule(daily, pools), {
    pool: "pools/lab", repeat: "cron", cron: "30 22 * * 1-5", zone: "Asia/Tokyo", batch: "3", below: true,
    steps: `2h=enable\n\n-90s = drain\n0s=message:a: ${AWKWARD}\n1500ms=log-off`
  }],
  [editSchedule({ ...daily, batchSize: 3, allowBelowMinimum: true }, pools),
    { repeat: "once", moment: "2026-07-01T22:30", batch: "", below: false }],
  [editSchedule({ ...daily, recurrence: "", startTime: Date.parse("2026-07-01T20:30Z") }, pools), { repeat: "6#1" }],
  [dropSchedule({ name: "schedules/night" })],
  [setRule(site), { id: "full" }],
  [setRule(site, rule), { measure: "MEASURE_LOST_HOSTS", above: "0", holdTime: "1m30s", pool: "pools/lab" }],
  [setRule(site, rule), { measure: "MEASURE_DOWN_GATEWAYS", above: "0", pool: "pools/lab" }],
  [setRule(site, rule), { measure: "MEASURE_EXPIRING_GATEWAYS", above: "0" }],
  [dropRule(rule)],
  [removeGateway({ name: "gateways/old" })],
  [editBranding(unbranded), {
    title: "@Acme & Söhne", logo: "file", file, color: "#0b5394", signInNotice: `${AWKWARD}\nSecond line`, helpDesk: "-1"
  }],
  [editBranding({ ...unbranded, logo: "data:", color: "#0b5394" }), { logo: "", color: "" }],
  [editPool(lab, inherited), {
    description: AWKWARD, method: "BALANCING_METHOD_WEIGHTED", maxSessionsPerHost: "7", minOpenHosts: "1",
    idleTimeout: "30m",
    disconnectedTimeout: "8 h", lingerTimeout: "never", oneSessionPerUser: false, userSessionLimit: "3",
    sessionSharing: true
  }],
  [editPool(timedLab, inherited), { maxSessionsPerHost: "", disconnectedTimeout: "", lingerTimeout: "90m" }],
  [setMachine({ name: "hosts/l1", etag: "", machine: "" }), { machine: "wol:52:54:00:12:34:56" }],
  [setMachine({ name: "hosts/l1", etag: "", machine: "wol:52:54:00:12:34:56" }), { machine: "" }],
  [setMachine({ name: "hosts/d1", etag: "", machine: "" }), { machine: "kvm:d1" }],
  [startHost({ name: "hosts/d1" })],
  [stopHost({ name: "hosts/d1" })],
  [resetHost({ name: "hosts/spare" })],
  [editPower(poweredLab), {
    autoPower: true, minRunningHosts: "1", spareSeats: "2", stopDelay: "0s", startTimeout: "90 s",
    scheduledMinimums: "Mon-Fri 7:30 - 18:00 = 4\n\nsat, sun 09:00-12:00=1", holidays: "2027-01-01,\n2027-12-24",
    timeZone: "Europe/Berlin", resetAfterLogOff: true, stopAgentless: true
  }],
  [editPower({ ...poweredLab, ...scheduled, autoPower: true }), { scheduledMinimums: "", holidays: "" }],
  [editPower(poweredLab), { template: "kvm:two", maxMachines: "4" }],
  [rollBack({ ...poweredLab, templateStatus: { rollback: { number: 1, template: "kvm:one" } } })],
  [resumePool({ ...poweredLab, templateStatus: { restored: true } })],
  [endJobs("hosts/h1", "alice")],
  [trustHost("hosts/spare", {}, { certificateSha256: "ab".repeat(32), nla: true })],
  [grantRole(), { name: "help desk" }],
  [revokeRole({ identity: "group:help desk", role: "ROLE_OPERATOR" })],
  [unlock("-alice")],
  [signOut("-alice")],
  [resetFactors("-alice", "https://desk.example/")],
  ...await moreForms(),
  [uploadCertificate(), { ...certificateFiles(), names: "desk.example, other.example" }],
  [promote("b2")]
];

const cases = [];
for (const [change, typed] of FORMS) {
  const values = { ...defaults(change.fields?.filter(Boolean) ?? []), ...typed };
  const request = await change.request(values);
  cases.push({ method: change.method, request, command: commandLine(change.command(values)) });
}
assert.deepEqual(new Set(cases.map(({ method }) => method)),
  new Set(Object.keys(ROLES).filter((method) => !CALLS[method])), "every change of the console has a case");
writeFileSync("cases.json", JSON.stringify(cases));
