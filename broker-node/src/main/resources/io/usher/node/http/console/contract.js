// The calls of this page, and the fields of the answers that it reads. A test compares both with the protos by reading
// the braces as plain JSON.

// The fields of each request that reads.
export const CALLS = {
  "RoleService/GetCaller": [],
  "ClusterService/GetClusterStatus": [],
  "PoolService/ListPools": ["pageSize", "consistency"],
  "PoolService/ListPoolUsage": ["pool", "consistency"],
  "HostService/GetHost": ["name", "consistency"],
  "HostService/ListHosts": [
    "pageSize", "pageToken", "consistency", "pool", "state", "idContains", "closedOnly", "order", "lowestFirst"
  ],
  "QueueService/ListQueueEntries": ["pageSize", "consistency", "user"],
  "SessionService/ListSessions": ["pageSize", "consistency", "user", "host"],
  "SessionService/GetSession": ["name", "consistency"],
  "ActionService/ListActions": ["pageSize", "consistency", "user", "host", "session"],
  "DecisionService/ListDecisions": ["pageSize", "pageToken", "consistency", "user"],
  "DecisionService/ExplainDecision": ["name", "consistency"],
  "WhatIfService/Forecast": ["logon", "consistency"],
  "ResourceService/ListResources": ["pageSize", "consistency"],
  "ResourceService/ListUserResources": [
    "pageSize", "consistency", "showHidden", "user", "groups", "clientName", "clientAddress", "clientOs", "gateway"
  ],
  "ApplicationService/ListInstalledApplications": ["pool"],
  "ApplicationService/GetApplicationIcon": ["host", "application"],
  "ApplicationService/CheckApplication": ["pools", "commandLine", "application", "requiredLabels"],
  "FolderService/ListFolders": ["pageSize", "consistency"],
  "ScheduleService/ListSchedules": ["pageSize", "consistency"],
  "NotificationService/ListNotificationRules": ["pageSize", "consistency"],
  "NotificationService/ListNotifications": ["pageSize", "consistency"],
  "EnrollmentService/ListJoinTokens": ["pageSize", "consistency"],
  "AuditService/ListAuditEntries": ["pageSize", "pageToken", "consistency", "startTime", "afterRevision"]
};

// Who may make the calls that not every reader may. Brokers decide; the page only leaves out what they would refuse.
export const ROLES = {
  "AuditService/ListAuditEntries": ["ROLE_ADMIN", "ROLE_AUDITOR"],
  "AuditService/RevertChange": ["ROLE_ADMIN"],
  "ActionService/RequestActions": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "SessionService/DisconnectSession": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "SessionService/EndSession": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "QueueService/CancelQueueEntry": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "HostService/ControlHostLogons": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "HostService/DeleteHost": ["ROLE_ADMIN"],
  "PoolService/ControlPoolLogons": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "PoolService/CreatePool": ["ROLE_ADMIN"],
  "ResourceService/CreateResource": ["ROLE_ADMIN"],
  "ResourceService/UpdateResource": ["ROLE_ADMIN"],
  "ResourceService/DeleteResource": ["ROLE_ADMIN"],
  "ApplicationService/ListInstalledApplications": ["ROLE_ADMIN"],
  "ApplicationService/GetApplicationIcon": ["ROLE_ADMIN"],
  "ApplicationService/CheckApplication": ["ROLE_ADMIN"],
  "ScheduleService/CreateSchedule": ["ROLE_ADMIN"],
  "ScheduleService/DeleteSchedule": ["ROLE_ADMIN"],
  "NotificationService/SetNotificationRule": ["ROLE_ADMIN"],
  "NotificationService/DeleteNotificationRule": ["ROLE_ADMIN"],
  "BrokerService/PromoteBroker": ["ROLE_ADMIN", "ROLE_OPERATOR"],
  "EnrollmentService/CreateJoinToken": ["ROLE_ADMIN"],
  "EnrollmentService/RevokeJoinToken": ["ROLE_ADMIN"]
};

// The fields of each message and what they become: text, number, flag, time (milliseconds since 1970) and span
// (seconds), both null where they are not set, or another message. Those with [] come many times. Bytes are text, in
// Base64. Nothing is read of an answer that is missing here.
export const MESSAGES = {
  "ResponseHeader": {"broker": "text", "logTime": "time"},
  "GetClusterStatusResponse": {
    "header": "ResponseHeader", "siteId": "text", "brokers": "BrokerStatus[]", "hasQuorum": "flag",
    "featureLevel": "number", "attainableFeatureLevel": "number", "warnings": "text[]"
  },
  "BrokerStatus": {
    "broker": "text", "apiAddress": "text", "role": "text", "term": "number", "primary": "text", "lag": "number",
    "lastContact": "span", "uptime": "span", "version": "text", "diskFreeBytes": "number", "error": "text",
    "warnings": "text[]"
  },
  "ListPoolsResponse": {"header": "ResponseHeader", "pools": "Pool[]", "nextPageToken": "text"},
  "Pool": {
    "name": "text", "description": "text", "method": "text", "minOpenHosts": "number", "hostCount": "number",
    "openHostCount": "number", "lostHostCount": "number", "sessionCount": "number", "freeSeatCount": "number",
    "openSeatCount": "number", "waitingCount": "number"
  },
  "ListPoolUsageResponse": {"hours": "UsageHour[]"},
  "UsageHour": {"startTime": "time", "peakSessions": "number", "seats": "number"},
  "ListHostsResponse": {"hosts": "Host[]", "nextPageToken": "text", "totalSize": "number"},
  "Host": {
    "name": "text", "pool": "text", "logonControl": "text", "state": "text", "stateTime": "time", "load": "Load",
    "effectiveMaxSessions": "number", "sessionCount": "number", "pendingCount": "number", "failedLogons": "number",
    "sessionHelper": "flag", "sessionHelperProblem": "text"
  },
  "GetHostResponse": {"host": "Host"},
  "Load": {"cpuPermille": "number", "memoryUsedBytes": "number", "memoryTotalBytes": "number"},
  "ListQueueEntriesResponse": {"queueEntries": "QueueEntry[]", "nextPageToken": "text"},
  "QueueEntry": {
    "name": "text", "user": "text", "resource": "text", "position": "number", "enterTime": "time", "deadline": "time"
  },
  "ListSessionsResponse": {"sessions": "Session[]", "nextPageToken": "text"},
  "GetSessionResponse": {"session": "Session"},
  "Session": {
    "name": "text", "user": "text", "resource": "text", "pool": "text", "host": "text", "state": "text",
    "stateTime": "time", "clientName": "text", "clientAddress": "text", "clientOs": "text", "gateway": "text",
    "runningResources": "text[]", "launchFailure": "LaunchFailure"
  },
  "LaunchFailure": {"resource": "text", "fence": "text", "exitCode": "number", "error": "text", "failTime": "time"},
  "ListDecisionsResponse": {"decisions": "Decision[]", "nextPageToken": "text"},
  "ExplainDecisionResponse": {"decision": "Decision"},
  "Decision": {
    "name": "text", "decisionTime": "time", "user": "text", "resource": "text", "rule": "text", "method": "text",
    "chosenHost": "text", "candidates": "Decision.Candidate[]", "counts": "Decision.VerdictCount[]",
    "limits": "LimitFinding[]", "filters": "FilterFinding[]", "pools": "Decision.PoolFinding[]", "labels": "Label[]",
    "refusalReason": "text", "clientName": "text", "clientAddress": "text", "clientOs": "text", "groups": "text[]",
    "gateway": "text", "launchFailure": "LaunchFailure"
  },
  "Decision.Candidate": {
    "host": "text", "verdict": "text", "score": "number", "sessionsTerm": "number", "memoryTerm": "number",
    "cpuTerm": "number", "customTerm": "number", "weight": "number"
  },
  "Decision.VerdictCount": {"verdict": "text", "hosts": "number"},
  "Decision.PoolFinding": {"pool": "text", "counts": "Decision.VerdictCount[]"},
  "LimitFinding": {"kind": "text", "limit": "number", "found": "number", "policy": "text"},
  "FilterFinding": {"owner": "text", "ruleId": "text", "effect": "text"},
  "Label": {"key": "text", "value": "text"},
  "ForecastResponse": {"decision": "Decision"},
  "GetCallerResponse": {"caller": "CallerIdentity"},
  "CallerIdentity": {"identity": "text", "roles": "text[]"},
  "ListActionsResponse": {"actions": "Action[]"},
  "Action": {"name": "text", "kind": "text", "user": "text", "state": "text", "reason": "text", "stateTime": "time"},
  "ListResourcesResponse": {"resources": "Resource[]", "nextPageToken": "text"},
  "Resource": {
    "name": "text", "kind": "text", "displayName": "text", "state": "text", "maintenanceMessage": "text",
    "pools": "text[]", "commandLine": "text", "etag": "text", "folder": "text", "filterRules": "FilterRule[]",
    "defaultEffect": "text", "icon": "text", "requiredLabels": "Label[]"
  },
  "ListInstalledApplicationsResponse": {
    "applications": "InstalledApplication[]", "answeredHostCount": "number", "warnings": "text[]"
  },
  "InstalledApplication": {
    "id": "text", "displayName": "text", "commandLine": "text", "iconHost": "text", "missingHosts": "HostSample"
  },
  "HostSample": {"count": "number"},
  "GetApplicationIconResponse": {"icon": "text"},
  "CheckApplicationResponse": {"warnings": "text[]"},
  "FilterRule": {"ruleId": "text", "effect": "text", "criteria": "FilterRule.Criterion[]"},
  "FilterRule.Criterion": {"kind": "text", "negated": "flag", "objects": "text[]"},
  "ListUserResourcesResponse": {"resources": "UserResource[]", "nextPageToken": "text"},
  "UserResource": {
    "resource": "text", "displayName": "text", "state": "text", "maintenanceMessage": "text", "visibility": "text",
    "stateOwner": "text", "filters": "FilterFinding[]"
  },
  "ListFoldersResponse": {"folders": "Folder[]"},
  "Folder": {"name": "text"},
  "ListSchedulesResponse": {"schedules": "Schedule[]", "nextPageToken": "text"},
  "Schedule": {
    "name": "text", "pool": "text", "recurrence": "text", "timeZone": "text", "steps": "Schedule.Step[]",
    "latestStartTime": "time", "stepsDone": "number", "givenUp": "flag", "nextStartTimes": "time[]",
    "warnings": "text[]"
  },
  "Schedule.Step": {"offset": "span", "action": "text"},
  "ListNotificationRulesResponse": {"rules": "NotificationRule[]"},
  "NotificationRule": {
    "name": "text", "measure": "text", "pool": "text", "above": "number", "holdTime": "span", "raised": "text"
  },
  "ListNotificationsResponse": {"notifications": "Notification[]"},
  "Notification": {
    "name": "text", "rule": "text", "change": "text", "eventTime": "time", "measure": "text", "pool": "text",
    "found": "number", "delivery": "text", "problem": "text"
  },
  "ListJoinTokensResponse": {"joinTokens": "JoinToken[]"},
  "JoinToken": {
    "name": "text", "purpose": "text", "pool": "text", "user": "text", "expireTime": "time", "maxUses": "number",
    "useCount": "number"
  },
  "ListAuditEntriesResponse": {"entries": "AuditEntry[]", "nextPageToken": "text"},
  "AuditEntry": {
    "position": "text", "auditTime": "time", "identity": "text", "command": "text", "changes": "AuditEntry.Change[]",
    "reverts": "text", "revertible": "flag"
  },
  "AuditEntry.Change": {"object": "text", "field": "text", "before": "text", "after": "text"},
  "RequestActionsResponse": {"requestedCount": "number", "skippedCount": "number", "leftCount": "number"},
  "ControlHostLogonsResponse": {"userCount": "number"},
  "ControlPoolLogonsResponse": {"changedHostCount": "number", "userCount": "number"},
  "CreateScheduleResponse": {"schedule": "Schedule"},
  "CreateJoinTokenResponse": {
    "joinToken": "JoinToken", "apiAddresses": "text[]", "authoritySha256": "text", "site": "text"
  }
};
