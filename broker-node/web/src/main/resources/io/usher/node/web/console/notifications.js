// The rules for notifications, and what they have reported.
import { ask } from "./api.js";
import { offer, offers } from "./dialog.js";
import { bdi, card, heading, remark, state, table } from "./dom.js";
import { dropRule, setRule } from "./notification-form.js";
import { clock, count, id, span, word } from "./words.js";

const LATEST = 50;

const WHERE = { head: "Scope", cell: ({ pool }) => id(pool) || "entire site" };

const RULES = [
  { head: "Rule", cell: ({ name }) => id(name) },
  { head: "Condition", cell: (rule) => `${measure(rule)}: above ${count(rule.above)} for ${span(rule.holdTime ?? 0)}` },
  WHERE,
  { head: "State", cell: ({ raised }) => raised ? state("bad", "raised") : state("good", "OK") }
];

const REPORTS = [
  { head: "Time", cell: ({ eventTime }) => clock(eventTime) },
  { head: "Rule", cell: ({ rule }) => id(rule) },
  {
    head: "Event", cell: ({ change }) => change === "CHANGE_RAISED" ? state("bad", "raised") : state("good", "resolved")
  },
  { head: "Value", cell: (report) => `${measure(report)}: ${count(report.found)}` },
  { ...WHERE, kind: "wide" },
  {
    head: "Delivery",
    cell: ({ delivery, problem }) => [word("Notification.Delivery", delivery), problem && [": ", bdi(problem)]]
  }
];

export async function read() {
  // A site has at most 100 rules, and keeps 1,000 notifications.
  const [{ rules }, { notifications }] = await Promise.all([
    ask("NotificationService/ListNotificationRules", { pageSize: 1000 }),
    ask("NotificationService/ListNotifications", { pageSize: 1000 })
  ]);
  return { rules, reports: notifications.slice(-LATEST).reverse() };
}

export function show({ rules, reports }, { pools }) {
  const buttons = offers("NotificationService/SetNotificationRule",
    (rule) => [offer("Edit", setRule({ pools, rules }, rule)), offer("Remove", dropRule(rule))]);
  return [
    heading("Notifications", offer("New rule", setRule({ pools, rules }), "primary")),
    remark("Notifications go to the email recipients and the webhook under Settings."),
    card("Rules", rules.length > 0
      ? table("Rules", [...RULES, buttons], rules, ({ name }) => name)
      : remark("No rules yet. Start with lost hosts, full pools and gateways that are down.")),
    reports.length > 0 && card("Recent notifications", table("Notifications", REPORTS, reports, ({ name }) => name))
  ];
}

function measure(about) {
  return word("NotificationRule.Measure", about.measure);
}
