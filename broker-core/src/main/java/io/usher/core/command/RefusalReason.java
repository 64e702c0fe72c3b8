package io.usher.core.command;

/** The reason of a refusal. A refused command changes nothing. */
public enum RefusalReason {
    SCHEDULE_EXISTS,
    SCHEDULE_NOT_FOUND,
    /** An occurrence of the schedule is in progress. */
    SCHEDULE_UNDER_WAY,
    /** The step was done, or others come before it. */
    STEP_NOT_NEXT,
    /** The step is not due yet. */
    STEP_NOT_DUE,
    NOTIFICATION_RULE_NOT_FOUND,
    /** Details: gateway. */
    GATEWAY_NOT_FOUND,
    /** Details: gateway. */
    GATEWAY_IS_UP,
    /** The request id was used for another request. */
    REQUEST_ID_REUSED,
    /** The object was changed since the caller read it. */
    ETAG_MISMATCH,
    /** The site is founded already. */
    SITE_EXISTS,
    /** The site is not founded yet. */
    SITE_NOT_FOUNDED,
    /** The site does not have the feature level that the command needs. */
    FEATURE_LEVEL_TOO_LOW,
    /** The site has a higher feature level; it is never lowered. */
    FEATURE_LEVEL_LOWERED,
    BROKER_NOT_FOUND,
    /** The broker leads the site. */
    BROKER_IS_PRIMARY,
    /** The broker was removed; its id is not used again. */
    BROKER_REMOVED,
    /** The identity does not have the role. */
    ROLE_NOT_GRANTED,
    /** The role table would have no administrator any more. */
    LAST_ADMINISTRATOR,
    /** The token has no sign-in, or the sign-in has ended. */
    SIGN_IN_NOT_FOUND,
    /** The user name is linked to another account of the provider. */
    ACCOUNT_MISMATCH,
    /** The user has sent too many wrong codes. */
    SECOND_FACTOR_LOCKED,
    /** The sign-in may not enroll a second factor. */
    SECOND_FACTOR_ENROLLMENT_CLOSED,
    JOIN_TOKEN_NOT_FOUND,
    /** There is no join token with this id and secret. */
    JOIN_TOKEN_WRONG,
    JOIN_TOKEN_EXPIRED,
    /** The join token was used as often as allowed. */
    JOIN_TOKEN_USED,
    /** A host or gateway with another key has the name. */
    NAME_IN_USE,
    /** A broker with another key has the id. */
    BROKER_ID_IN_USE,
    /** The presented certificate was revoked. */
    CERTIFICATE_REVOKED,
    /** The key is not the one with which its holder joined. */
    KEY_NOT_ENROLLED,
    /** The login of the person is too old to be renewed. */
    LOGIN_EXPIRED,
    /** A credential has that id. */
    CREDENTIAL_EXISTS,
    /** No credential has that id. */
    CREDENTIAL_NOT_FOUND,
    /** The site's CA is being rotated. */
    ROTATION_IN_PROGRESS,
    /** No rotation of the site's CA is in the phase that the command is for. */
    ROTATION_IN_OTHER_PHASE,
    /** The broker is disabled. */
    BROKER_DISABLED,
    /** The broker is a standby. */
    BROKER_IS_STANDBY,
    /** The broker is no standby: it has a vote. */
    BROKER_NOT_STANDBY,
    /** The site has as many objects of this kind as it may have. */
    TOO_MANY,
    POOL_EXISTS,
    POOL_NOT_FOUND,
    /** Hosts or resources belong to the pool. */
    POOL_IN_USE,
    RESOURCE_EXISTS,
    RESOURCE_NOT_FOUND,
    /** An application must have a command line. */
    COMMAND_LINE_MISSING,
    /** An application and a host that runs only desktops would share a pool. */
    DESKTOPS_ONLY,
    /** The resource is in maintenance. */
    RESOURCE_IN_MAINTENANCE,
    /** The resource blocks transfers that the caller does not. */
    BROWSER_REQUIRED,
    /** A filtering rule keeps the user or the client out. */
    ACCESS_DENIED,
    FOLDER_EXISTS,
    FOLDER_NOT_FOUND,
    /** Folders or resources are in the folder. */
    FOLDER_NOT_EMPTY,
    /** The folder would be nested in itself. */
    FOLDER_IN_ITSELF,
    /** The folders would be nested too deeply. */
    FOLDER_TOO_DEEP,
    HOST_NOT_FOUND,
    /** The host belongs to another pool. */
    HOST_EXISTS,
    HOST_IN_OTHER_POOL,
    /** A host that is up cannot be removed: its agent must be stopped first. */
    HOST_IS_UP,
    /** The host has no machine, so its power cannot be controlled. */
    HOST_HAS_NO_MACHINE,
    /** The host has a session, or a user waits for it. */
    HOST_IN_USE,
    /** The machine of the host is being stopped or reset, or a call of its driver may still stop it. */
    HOST_POWER_BUSY,
    /** The host's pool creates and deletes its machines, which rules out the request. */
    HOST_FROM_TEMPLATE,
    /** Another host has the machine. */
    MACHINE_IN_USE,
    /** The machine of the host that belongs to the user or the device did not start. */
    MACHINE_FAILED,
    /** The power state of the host has changed since the driver was called. */
    STALE_POWER_ORDER,
    /** Too few hosts of the pool would stay open. */
    TOO_FEW_OPEN_HOSTS,
    /** The host of the user's session is disabled. */
    HOST_DISABLED,
    /** The host is lost and has to register again. */
    HOST_IS_LOST,
    /** The message is from an earlier incarnation of the host's agent. */
    STALE_INCARNATION,
    /** A later message has overtaken this one. */
    STALE_EPOCH,
    /** The host was not silent long enough. */
    LEASE_NOT_OVER,
    SESSION_NOT_FOUND,
    /** The state of the session does not allow this. */
    ILLEGAL_STATE,
    /** The user's session is being logged off; a new one is possible when it has ended. */
    SESSION_ENDING,
    /** The user has a ticket and may arrive with it; a prelaunched session would make it void. */
    USER_ON_THE_WAY,
    /** The host, or the owner in this pool, has a binding already. */
    BINDING_EXISTS,
    BINDING_NOT_FOUND,
    /** The host that belongs to the user or the device cannot take the session; no other host may. */
    BOUND_HOST_UNAVAILABLE,
    /** Hosts belong to devices, and the client does not report its name. */
    CLIENT_NAME_MISSING,
    /** No host can take the session. */
    NO_SEAT,
    /** The queue is full. */
    QUEUE_FULL,
    /** The place in the queue does not exist: it was given up, or its user has a session. */
    NOT_WAITING,
    /** No seat became free within the client's wait. */
    WAIT_TIMED_OUT,
    /** The client or an operator gave the place up. */
    WAIT_CANCELLED,
    /** The client was not connected to any broker for too long. */
    CLIENT_GONE,
    /** The user has as many sessions as allowed. */
    USER_LIMIT_REACHED,
    /** The resource has as many users as allowed. */
    RESOURCE_LIMIT_REACHED,
    /** A later assignment of the session made the ticket void. */
    STALE_FENCE,
    /** The ticket was redeemed before. */
    TICKET_USED,
    /** The ticket was not redeemed in time. */
    TICKET_EXPIRED,
    /** The ticket is for another host or another incarnation of the host's agent. */
    TICKET_FOR_OTHER_HOST
}
