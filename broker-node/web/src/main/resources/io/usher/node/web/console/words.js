// Names of the API's enum values on this page. A test finds missing ones by reading the braces as plain JSON.
export const WORDS = {
  "BrokerStatus.Role": {
    "ROLE_UNSPECIFIED": "unreachable",
    "ROLE_PRIMARY": "primary",
    "ROLE_SECONDARY": "secondary",
    "ROLE_STANDBY": "standby",
    "ROLE_CANDIDATE": "candidate",
    "ROLE_STARTING": "starting",
    "ROLE_OTHER_LOG": "has another site's log"
  },
  "Host.State": {
    "STATE_UNSPECIFIED": "unknown",
    "STATE_UP": "up",
    "STATE_LOST": "lost",
    "STATE_OFF": "off"
  },
  "Power.State": {
    "STATE_UNSPECIFIED": "unknown",
    "STATE_ON": "on",
    "STATE_OFF": "off",
    "STATE_STARTING": "starting",
    "STATE_STOPPING": "stopping",
    "STATE_RESETTING": "resetting",
    "STATE_ABSENT": "not created",
    "STATE_CREATING": "creating",
    "STATE_DELETING": "deleting",
    "STATE_FAILED": "failed"
  },
  "HealthProblem.Cause": {
    "CAUSE_UNSPECIFIED": "unknown cause",
    "CAUSE_RDP_SERVER_DOWN": "RDP server not running",
    "CAUSE_RDP_SERVER_UNRESPONSIVE": "RDP server not responding",
    "CAUSE_SESSION_MANAGER_DOWN": "session manager not running",
    "CAUSE_SESSION_MANAGER_UNRESPONSIVE": "session manager not responding",
    "CAUSE_DISK": "disk problem",
    "CAUSE_PROGRAM": "health program fails",
    "CAUSE_UNREACHABLE": "unreachable",
    "CAUSE_LOGONS_FAILING": "logons fail",
    "CAUSE_UNTRUSTED_IDENTITY": "identity changed",
    "CAUSE_NOT_SET_UP": "not set up",
    "CAUSE_NOT_MOUNTED": "folder not mounted",
    "CAUSE_LOCAL_HOMES": "local home folders"
  },
  "Power.Cause": {
    "CAUSE_UNSPECIFIED": "",
    "CAUSE_EXTERNAL": "",
    "CAUSE_ADMINISTRATOR": "by an administrator",
    "CAUSE_DEMAND": "for a user",
    "CAUSE_SPARE_SEATS": "for spare seats",
    "CAUSE_MINIMUM": "for the pool's minimum",
    "CAUSE_IDLE": "not needed",
    "CAUSE_MAINTENANCE": "started for a schedule",
    "CAUSE_TEMPLATE": "for the pool's template",
    "CAUSE_FAILURE": "after a failure",
    "CAUSE_HIGH_LOAD": "because of high load",
    "CAUSE_LOG_OFF": "reset after log-off"
  },
  "LogonControl": {
    "LOGON_CONTROL_UNSPECIFIED": "unknown",
    "LOGON_CONTROL_ENABLED": "enabled",
    "LOGON_CONTROL_DRAIN": "draining",
    "LOGON_CONTROL_DISABLED": "disabled",
    "LOGON_CONTROL_DRAIN_UNTIL_RESTART": "draining until restart"
  },
  "Session.State": {
    "STATE_UNSPECIFIED": "unknown",
    "STATE_PENDING": "pending",
    "STATE_ACTIVE": "active",
    "STATE_DISCONNECTED": "disconnected",
    "STATE_LOST": "lost",
    "STATE_ENDED": "ended",
    "STATE_IDLE": "idle"
  },
  "Assignment.Rule": {
    "RULE_UNSPECIFIED": "unknown reason",
    "RULE_RECONNECTED": "the user has a disconnected session there",
    "RULE_EXISTING_SESSION": "the user already has a session there",
    "RULE_PLACED": "load balancing selected it",
    "RULE_NO_SEAT": "no host was available",
    "RULE_OVER_LIMIT": "a session or user limit was reached",
    "RULE_ACCESS_DENIED": "a filtering rule denies access to the user or client",
    "RULE_QUEUED": "no host was available, so the user was queued",
    "RULE_DEDICATED": "the host is assigned to the user or device",
    "RULE_BOUND_HOST_UNAVAILABLE":
        "the host assigned to the user or device is unavailable, and no other host is allowed",
    "RULE_SHARED_SESSION": "the application shares the user's existing session there",
    "RULE_REFUSED": "the request was denied before any host was considered"
  },
  "Decision.Verdict": {
    "VERDICT_UNSPECIFIED": "in an unknown state",
    "VERDICT_ELIGIBLE": "eligible",
    "VERDICT_LOST": "lost",
    "VERDICT_DISABLED": "disabled",
    "VERDICT_DRAINING": "draining",
    "VERDICT_FULL": "full",
    "VERDICT_LOGONS_PENDING": "busy with other logons",
    "VERDICT_USER_LIMIT": "at the user's limit in the pool",
    "VERDICT_DEMOTED": "last resort: unhealthy or recovering",
    "VERDICT_UNHEALTHY": "unhealthy",
    "VERDICT_FAILED_FOR_USER": "has had failures; skipped after this user’s failed logon",
    "VERDICT_AWAITED": "reserved for users in the queue",
    "VERDICT_BOUND": "assigned to another user or device",
    "VERDICT_OCCUPIED": "in use by another user",
    "VERDICT_REMOVED": "removed from the site",
    "VERDICT_HAS_SESSION": "already running the user's session",
    "VERDICT_OFF": "off",
    "VERDICT_STARTING": "starting",
    "VERDICT_STOPPING": "stopping",
    "VERDICT_RESETTING": "being reset",
    "VERDICT_POWER_FAILED": "failed to start or stop",
    "VERDICT_SURPLUS": "deprioritized so that it can be stopped",
    "VERDICT_OVERLOADED": "deprioritized because of its load",
    "VERDICT_OUTDATED": "deprioritized because it is outdated",
    "VERDICT_OUTDATED_OVERLOADED": "deprioritized because it is outdated and overloaded",
    "VERDICT_NOT_RESET": "not reset since its last use",
    "VERDICT_UNSUITABLE": "missing a required label"
  },
  "BalancingMethod": {
    "BALANCING_METHOD_UNSPECIFIED": "",
    "BALANCING_METHOD_RESOURCE_BASED": "resource-based",
    "BALANCING_METHOD_ROUND_ROBIN": "round-robin",
    "BALANCING_METHOD_LEAST_SESSIONS": "least-sessions",
    "BALANCING_METHOD_BREADTH_FIRST": "breadth-first",
    "BALANCING_METHOD_DEPTH_FIRST": "depth-first",
    "BALANCING_METHOD_WEIGHTED": "weighted"
  },
  "LimitFinding.Kind": {
    "KIND_UNSPECIFIED": "a limit",
    "KIND_USER_IN_SITE": "the user's sessions in the site",
    "KIND_USER_IN_POOL": "the user's sessions in the pool",
    "KIND_USERS_OF_RESOURCE": "users of the resource"
  },
  "FilterEffect": {
    "FILTER_EFFECT_UNSPECIFIED": "allows access",
    "FILTER_EFFECT_ALLOW": "allows access",
    "FILTER_EFFECT_DENY": "denies access"
  },
  "Action.Kind": {
    "KIND_UNSPECIFIED": "unknown",
    "KIND_LOG_OFF": "Log off",
    "KIND_DISCONNECT": "Disconnect",
    "KIND_MESSAGE": "Message",
    "KIND_RESET": "Reset",
    "KIND_REBOOT": "Restart"
  },
  "Action.State": {
    "STATE_UNSPECIFIED": "unknown",
    "STATE_PENDING": "pending",
    "STATE_DONE": "done",
    "STATE_FAILED": "failed",
    "STATE_TIMED_OUT": "timed out",
    "STATE_GONE": "no longer needed"
  },
  "Resource.State": {
    "STATE_UNSPECIFIED": "unknown",
    "STATE_ENABLED": "enabled",
    "STATE_DISABLED": "hidden",
    "STATE_MAINTENANCE": "in maintenance"
  },
  "Schedule.Action": {
    "ACTION_UNSPECIFIED": "unknown",
    "ACTION_DRAIN": "drain",
    "ACTION_DRAIN_UNTIL_RESTART": "drain until restart",
    "ACTION_DISABLE": "disable",
    "ACTION_LOG_OFF": "log off",
    "ACTION_ENABLE": "enable",
    "ACTION_MESSAGE": "message",
    "ACTION_RESET": "reset",
    "ACTION_REBOOT": "restart"
  },
  "NotificationRule.Measure": {
    "MEASURE_UNSPECIFIED": "an unknown measure",
    "MEASURE_SEATS": "Seats in use (%)",
    "MEASURE_SESSIONS": "Sessions",
    "MEASURE_LOST_HOSTS": "Lost hosts",
    "MEASURE_UNHEALTHY_HOSTS": "Unhealthy hosts",
    "MEASURE_FAILED_HOSTS": "Hosts that failed to start or stop",
    "MEASURE_STOPPED_SCHEDULES": "Abandoned schedules",
    "MEASURE_DOWN_GATEWAYS": "Gateways down",
    "MEASURE_EXPIRING_GATEWAYS": "Gateways with an expiring certificate"
  },
  "Notification.Delivery": {
    "DELIVERY_UNSPECIFIED": "unknown",
    "DELIVERY_PENDING": "pending",
    "DELIVERY_DELIVERED": "delivered",
    "DELIVERY_GIVEN_UP": "failed"
  }
};

// The name of a value; an unknown value of a later version is shown unchanged.
export function word(kind, value) {
  return WORDS[kind][value] ?? value;
}

// A constant without its prefix, as the command line writes it: log-off of ACTION_LOG_OFF.
export function plain(constant, prefix) {
  return constant.slice(prefix.length).toLowerCase().replaceAll("_", "-");
}

// A message of a broker as a sentence.
export function sentence(message) {
  return `${message.charAt(0).toUpperCase()}${message.slice(1)}${message.endsWith(".") ? "" : "."}`;
}

// The last part of a name: office of pools/office.
export function id(name) {
  return name.slice(name.lastIndexOf("/") + 1);
}

// Isolates a foreign text within a sentence, so that its direction marks end with it, as in <bdi>.
export function isolated(text) {
  return `\u2068${text}\u2069`;
}

export function count(number) {
  return number.toLocaleString("en");
}

// "1 host", "2 hosts".
export function many(number, thing) {
  return `${count(number)} ${thing}${number === 1 ? "" : "s"}`;
}

const UNITS = [["d", 86400], ["h", 3600], ["min", 60], ["s", 1]];

// A duration, with the next smaller unit where that matters: "3 h 20 min", "14 h".
export function span(seconds) {
  const whole = Math.max(0, Math.floor(seconds));
  const first = UNITS.findIndex(([, size]) => whole >= size);
  if (first < 0) {
    return "0 s";
  }
  const [unit, size] = UNITS[first];
  const amount = Math.floor(whole / size);
  const [smaller, part] = UNITS[first + 1] ?? [unit, size];
  const rest = Math.floor(whole % size / part);
  return amount < 10 && rest > 0 ? `${amount} ${unit} ${rest} ${smaller}` : `${amount} ${unit}`;
}

// A time in the local time zone, with the day unless it is today.
export function clock(milliseconds) {
  const moment = new Date(milliseconds);
  const time = moment.toLocaleTimeString("en-GB");
  return moment.toDateString() === new Date().toDateString()
    ? time
    : `${moment.toLocaleDateString("en-GB", { weekday: "short", day: "numeric", month: "short" })}, ${time}`;
}

export function day(milliseconds) {
  return new Date(milliseconds).toLocaleDateString("en-GB", { day: "numeric", month: "short" });
}

// A day with the hour and minute, in the local time zone.
export function dayAndTime(milliseconds) {
  return new Date(milliseconds).toLocaleString("en-GB",
    { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
}

export function bytes(number) {
  const gibibytes = number / 2 ** 30;
  return gibibytes < 1024 ? `${gibibytes.toFixed(gibibytes < 10 ? 1 : 0)} GiB` : `${(gibibytes / 1024).toFixed(1)} TiB`;
}

export function percent(share) {
  return `${Math.round(share * 100)} %`;
}

export function base64(octets) {
  return btoa(String.fromCharCode(...octets));
}
