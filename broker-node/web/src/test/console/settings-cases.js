// Cases for commands.js: the forms that are made from lists of settings, and from the catalog of the configuration.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { rootCertificates } from "node:tls";
import { progress } from "./checklist.js";
import { editSection, removeSection } from "./config-form.js";
import { defaults } from "./fields.js";
import { deleteFolder, editFolder, newFolder } from "./folder-form.js";
import { addWindowsHost, assignOwner, editHost, moveHost, releaseHost } from "./host-forms.js";
import { deletePool, editPool } from "./pool-form.js";
import { edit, publish } from "./resource-form.js";
import { editSecondFactor, editSecurity, editSite, removeAddress, setAddress } from "./site-forms.js";

const { config, pools, resources } = Object.assign({}, ...JSON.parse(readFileSync("site.json")));
const site = { pools, folders: [] };

// ConsoleCommandsTest types this at each prompt.
const SECRET = " correct horse battery ";
const [CA] = rootCertificates;
writeFileSync("sign-in.directory.ca", CA);

const GPU = [{ key: "gpu", value: "yes" }];
const RULES = 'a:deny;not client-address = 10.0.0.0/8 | 192.0.2.1\nb: allow; group="x;y|""z"""|cn=s,ou=b; user=eve\n'
  + "c: allow; time=sat,sun 22:00-06:00 utc; client-os=win*; client-name=pc-?; gateway=gw*";

// The objects as api.js reads them. Without etags, since earlier cases change the site.
const desktop = { ...resources.find(({ name }) => name === "resources/desktop"), etag: "" };
const limited = { ...desktop, blockedTransfers: ["TRANSFER_FILES_TO_HOST"], requiredLabels: GPU, preferredLabels: GPU };
const folder = { ...desktop, name: "folders/tax", parent: "folders/writing", defaultEffect: "FILTER_EFFECT_DENY" };
const host = { name: "hosts/win-1", pool: "pools/lab", description: "", agentlessAddress: "old:3389", labels: [] };
const kiosks = { ...pools[0], name: "pools/cad", etag: "", dedicated: "DEDICATION_OFF" };
const general = { name: "site", displayName: "", domainAliases: [], clientZones: [], hostLease: 8, lostAfter: 12 };
const security = {
  name: "securitySettings", secondFactorExemptNetworks: [], secondFactorClaims: [], signInLifetime: 43200, portalUrl: ""
};
const required = { ...security, secondFactorRequired: true, enrollEndTime: 1, secondFactorClaims: ["amr=mfa"] };
const switches = Object.fromEntries(editSecurity(security).fields
  .filter(({ kind }) => kind === "flag").map(({ name }) => [name, true]));

const prefixed = (id, values) => Object.fromEntries(Object.entries(values).map(([key, one]) => [`${id}.${key}`, one]));

function section(id, saved = {}) {
  const { settings, ...rest } = config.sections.find((one) => one.id === id);
  const values = prefixed(id, saved);
  const filled = (one) => ({ ...one, isSet: one.key in values, values: values[one.key] ?? [] });
  return { ...rest, settings: settings.map(filled) };
}

const LDAP = "sign-in.directory";
const directory = section(LDAP, { servers: ["ldaps://a.example"], base: ["dc=x"], account: ["a@x"], password: [] });

export const FORMS = [
  [edit(desktop, site), {
    blockedTransfers: ["TRANSFER_CLIPBOARD_FROM_HOST", "TRANSFER_FILES_TO_HOST"], concurrentUserLimit: "25",
    overConcurrentUserLimit: "OVER_LIMIT_POLICY_NOTIFY_BOTH_AND_START", requiredLabels: "gpu = yes, os=linux",
    preferredLabels: "zone=east", preferClientZone: true, hasRules: true, filterRules: RULES,
    defaultEffect: "FILTER_EFFECT_DENY", multipleMonitors: true, microphone: true
  }],
  [edit(limited, site), { blockedTransfers: [], requiredLabels: "" }],
  [edit({ ...limited, concurrentUserLimit: 25 }, site),
    { concurrentUserLimit: "", preferredLabels: "", requiredLabels: "os=bsd" }],
  [newFolder([{ name: "folders/writing" }]),
    { id: "tax", displayName: "Tax", parent: "folders/writing", groups: "hr" }],
  [editFolder(folder, [{ name: "folders/writing" }]),
    { parent: "", state: "STATE_MAINTENANCE", maintenanceMessage: "Soon", hasRules: false }],
  [deleteFolder(folder)],
  ...["WIN_1.corp.example", "192.0.2.7:3390", "2001:db8::7"].map((address) =>
    [addWindowsHost(pools), { address, pool: "pools/lab" }]),
  [editHost(host), {
    description: "Tax", agentlessAddress: "win1.example", labels: "gpu=yes", maxSessions: "4", weight: "200",
    disconnectedTimeout: "never", lingerTimeout: "5m"
  }],
  [editHost({ ...host, labels: GPU, weight: 200, lingerTimeout: 300 }), { labels: "", weight: "", lingerTimeout: "" }],
  [editPool(kiosks, { maxSessionsPerHost: 250 }), { dedicated: "DEDICATION_DEVICE", bindingUnused: "90d" }],
  [editPool(kiosks, { maxSessionsPerHost: 250 }),
    { ticketLifetime: "45s", hostWeight: "7", reconnectMatch: "RECONNECT_MATCH_USER_AND_ADDRESS" }],
  [editPool({ ...kiosks, hostWeight: 7, reconnectMatch: "RECONNECT_MATCH_USER" }, { maxSessionsPerHost: 250 }),
    { hostWeight: "", reconnectMatch: "RECONNECT_MATCH_UNSPECIFIED" }],
  [moveHost(host, pools), { pool: "pools/cad" }],
  [assignOwner([{ ...kiosks, dedicated: "DEDICATION_DEVICE" }], host.name), { device: "PC-7" }],
  [releaseHost({ name: "bindings/win-1" })],
  [moveHost(host, pools), { pool: "pools/desks" }],
  [assignOwner(pools), { pool: "pools/desks", host: "win-1", user: "o'brien" }],
  [deletePool(kiosks)],
  [editSite(general), {
    displayName: "Head office", maxSessionsPerHost: "40", userSessionLimit: "3", disconnectedTimeout: "8h",
    lingerTimeout: "30m", userDomains: "USER_DOMAINS_KEEP", domainAliases: "CORP=corp.example, =corp.example",
    clientZones: "10.1.0.0/16=east", hostLease: "10s", lostAfter: "1m"
  }],
  [editSite({ ...general, maxSessionsPerHost: 40, lingerTimeout: 1800, clientZones: [{}], domainAliases: [{}] }),
    { maxSessionsPerHost: "", lingerTimeout: "never", clientZones: "", domainAliases: "" }],
  [editSecurity(security), {
    ...switches, signInLifetime: "10h", signInIdleTimeout: "1h", accessRecordRetentionDays: "90",
    portalUrl: "https://desk.example/"
  }],
  [editSecurity({ ...security, ...switches, signInIdleTimeout: 3600 }),
    { hostAccountRoles: false, signInIdleTimeout: "" }],
  [editSecondFactor(security), {
    secondFactorRequired: true, enrollEndTime: "2027-03-01", secondFactorExemptNetworks: "10.0.0.0/8, 192.0.2.0/24",
    secondFactorClaims: "amr=mfa"
  }],
  [editSecondFactor(required), { enrollEndTime: "", secondFactorClaims: "" }],
  [editSecondFactor(required), { secondFactorRequired: false }],
  [setAddress({}), { kind: "loadBalancer", address: "desk.example.net" }],
  [removeAddress()],
  [editSection(section(LDAP)), { skipTest: true, ...prefixed(LDAP, {
    servers: "ldaps://a.example, ldaps://b.example\nldap://c.example", ca: CA, base: "ou=Head office,dc=x",
    account: "a@x", password: SECRET
  }) }],
  [editSection(directory), {
    ...prefixed(LDAP, { "account": "", "password:remove": true, "bind-as": "CORP\\{user}" }),
    skipTest: true, lockout: true
  }],
  [editSection(section("sign-in.host-accounts")), { "sign-in.host-accounts": "true" }],
  [editSection(section("windows")), { "windows.domain": "corp.example" }],
  [removeSection(section("windows", { domain: ["corp.example"] }))]
];

const request = (change, typed) => change.request({ ...defaults(change.fields), ...typed });

const { resource: ruled } = await request(edit(desktop, site), { hasRules: true, filterRules: RULES });
assert.deepEqual(ruled.filterRules[1].criteria[0].objects, ['x;y|"z"', "cn=s,ou=b"]);
assert.equal((await request(edit({ ...desktop, ...ruled }, site), { icon: "mail" })).updateMask, "icon");
for (const filterRules of ["staff", "a: allowed", "a: allow; group=", 'a: allow; group="x', "a: allow; team=x"]) {
  await assert.rejects(request(edit(desktop, site), { hasRules: true, filterRules }), /is not a (rule|criterion)/);
}
await assert.rejects(request(editSite({ ...general, hostLease: 1.5 }), {}), /no changes yet/);
await assert.rejects(request(editSite(general), { lingerTimeout: "0m" }), /not a timeout/);
await assert.rejects(request(editSection(directory), prefixed(LDAP, { ca: CA })), /enter “Password” again/);
for (const [id, name] of [["desktop", "Office desktop"], ["time-sheets", "Time sheets"]]) {
  assert.equal((await request(publish(site), { id, pool: "pools/office" })).resource.displayName, name);
}
await assert.rejects(request(publish(site), { id: "pay", groups: "hr", hasRules: true }), /enter a rule/);

const portal = (kind) => ({ portalAddress: "0.0.0.0:443", certificates: [{ kind }] });
const done = (setup, backups = {}) => Object.entries(progress(
  { sections: [], securitySettings: {}, gateways: [], ...setup }, { sharedAddress: {}, brokers: [{ backups }] }
)).filter(([, isDone]) => isDone).map(([step]) => step);
assert.deepEqual(done({ gateways: [portal("KIND_ACME"), portal("KIND_PORTAL")] }, { scheduled: true, count: 0 }), []);
assert.deepEqual(done({ gateways: [portal("KIND_ACME"), portal("KIND_INSTALLED")] }, { scheduled: true, count: 1 }),
  ["address", "certificate", "backup"]);
assert.deepEqual(done({ sections: [section("portal", { names: ["a.test"] }), { ...section(LDAP), machines: [{}] }] }),
  ["address", "directory"], "a directory in a gateway's file counts");
