package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The one table of errors: the status code and the message of each reason. */
final class ErrorTable {

    /**
     * One entry.
     *
     * @param message what happened, why, and what to do; {key} is replaced by a detail, and {key:thing} by so many
     *     things
     * @param retryAfter when the same request may succeed, with another request id: for one id the answer stays the
     *     same
     */
    record Row(Code code, String message, Optional<Duration> retryAfter) {
        Row worded(String other) {
            return new Row(code, other, retryAfter);
        }
    }

    private static final Map<ErrorReason, Row> ROWS = new EnumMap<>(ErrorReason.class);

    static {
        requests();
        access();
        SiteErrors.rows().forEach(ErrorTable::put);
        SiteErrors.upgradeRows().forEach(ErrorTable::put);
        GatewayErrors.rows().forEach(ErrorTable::put);
        PowerErrors.rows().forEach(ErrorTable::put);
        ScheduleErrors.rows().forEach(ErrorTable::put);
        brokers();
        siteAndPools();
        resources();
        hosts();
        sessions();
        limits();
        bindings();
        queue();
        tickets();
        availability();
        reading();
    }

    private ErrorTable() {}

    static Row row(ErrorReason reason) {
        Row row = ROWS.get(reason);
        if (row == null) {
            throw new IllegalStateException("the table has a line for every reason, asked for " + reason);
        }
        return row;
    }

    private static void requests() {
        row(
                "INVALID_FIELD",
                Code.INVALID_ARGUMENT,
                "the request is malformed: {fields}; correct the value and try again");
        row(
                "REQUEST_ID_REUSED",
                Code.INVALID_ARGUMENT,
                "request id {request_id} was used for another request; use a new id for a new request");
        row(
                "ETAG_MISMATCH",
                Code.ABORTED,
                "someone else has changed it since it was read; read it again, and repeat the change");
        row("TOO_LARGE", Code.INVALID_ARGUMENT, "the request is too large: {detail}; send less at a time");
        row("TOO_MANY", Code.RESOURCE_EXHAUSTED, "the limit of {bound} {kind} is reached; remove some first");
    }

    private static void access() {
        JoinErrors.rows().forEach(ErrorTable::put);
        RotationErrors.rows().forEach(ErrorTable::put);
        SignInErrors.rows().forEach(ErrorTable::put);
        FactorErrors.rows().forEach(ErrorTable::put);
        LogonErrors.rows().forEach(ErrorTable::put);
        row(
                "PERMISSION_DENIED",
                Code.PERMISSION_DENIED,
                "{call} needs one of these roles: {needed}; found {found}: {why}; ask an administrator of the site");
        row(
                "UNAUTHENTICATED",
                Code.UNAUTHENTICATED,
                "{call} needs an authenticated caller; {found}; use a certificate issued by a CA in the broker's"
                        + " api-tls.client-ca, or a token from its oidc.issuer");
        row(
                "TOKEN_KEYS_UNKNOWN",
                Code.UNAVAILABLE,
                "the token cannot be checked yet: {detail}; try again",
                Duration.ofMillis(500));
        row(
                "ROLE_NOT_GRANTED",
                Code.NOT_FOUND,
                "{identity} does not have the role {role} in the role table; list the roles");
        row(
                "LAST_ADMINISTRATOR",
                Code.FAILED_PRECONDITION,
                "{identity} is the last administrator in the role table; make another identity administrator first");
        row("LOCKOUT", Code.FAILED_PRECONDITION, "{consequence}; add a replacement first, or allow the lockout");
        row(
                "CONFIRMATION_REQUIRED",
                Code.FAILED_PRECONDITION,
                "this change {consequences}; set confirm in the request, or give --yes to a current 'usher' command");
        row("CHANGE_NOT_FOUND", Code.NOT_FOUND, "change {position} is not in the audit log; list the audit log");
        row(
                "NOT_REVERTIBLE",
                Code.FAILED_PRECONDITION,
                "change {position}, {command}, cannot be undone: {why}; change the object itself");
    }

    private static void brokers() {
        row("BROKER_NOT_FOUND", Code.NOT_FOUND, "broker {broker} does not exist; list the brokers");
        row(
                "PROMOTION_FAILED",
                Code.FAILED_PRECONDITION,
                "the leadership was not transferred: {detail}; check the state of the brokers, then try again");
        row("BROKER_IS_PRIMARY", Code.FAILED_PRECONDITION, "broker {broker} is the primary; promote another one first");
        row(
                "BROKER_REMOVED",
                Code.FAILED_PRECONDITION,
                "broker {broker} was removed from the site, and its id cannot be reused; start it under another id"
                        + " with an empty storage directory");
        row("BROKER_DISABLED", Code.FAILED_PRECONDITION, "broker {broker} is disabled; enable it, or name another one");
        row(
                "BROKER_IS_STANDBY",
                Code.FAILED_PRECONDITION,
                "broker {broker} is a standby, which has no vote; update it to be a voter");
        row("BROKER_NOT_STANDBY", Code.FAILED_PRECONDITION, "broker {broker} has a vote; update it to be a standby");
        row(
                "WOULD_LOSE_QUORUM",
                Code.FAILED_PRECONDITION,
                "without broker {broker} the site would lose its quorum: {found} ({missing}); start the others, or"
                        + " add a broker first");
        row(
                "BROKER_NOT_WAITING",
                Code.FAILED_PRECONDITION,
                "no broker {broker} is waiting to be added, found {waiting}; start it with 'usher server --join'");
        row(
                "GROUP_CHANGE_FAILED",
                Code.FAILED_PRECONDITION,
                "the cluster membership was not changed: {detail}; check the state of the brokers, then try again");
    }

    private static void siteAndPools() {
        row("SITE_EXISTS", Code.ALREADY_EXISTS, "the site is already named {site}; a site is created only once");
        row(
                "SITE_NOT_FOUNDED",
                Code.FAILED_PRECONDITION,
                "the site has no name yet; start its first broker, which creates it");
        row("POOL_EXISTS", Code.ALREADY_EXISTS, "pool {pool} already exists; choose another id or update it");
        row("POOL_NOT_FOUND", Code.NOT_FOUND, "pool {pool} does not exist; list the pools or create it");
        row(
                "POOL_IN_USE",
                Code.FAILED_PRECONDITION,
                "pool {pool} has {hosts:host}, {resources:resource} and {schedules:schedule}; remove them first");
    }

    private static void resources() {
        row("RESOURCE_EXISTS", Code.ALREADY_EXISTS, "resource {resource} already exists; use another id or update it");
        row(
                "RESOURCE_NOT_FOUND",
                Code.NOT_FOUND,
                "resource {resource} does not exist or is disabled; list the resources");
        row(
                "COMMAND_LINE_MISSING",
                Code.INVALID_ARGUMENT,
                "resource {resource} is an application and has no command line; specify the command to run");
        row(
                "DESKTOPS_ONLY",
                Code.FAILED_PRECONDITION,
                "host {host} runs GNOME, which cannot show an application without its desktop, so pool {pool} cannot"
                        + " have both it and the application {resource}; use a pool of xrdp hosts for applications");
        row(
                "RESOURCE_IN_MAINTENANCE",
                Code.FAILED_PRECONDITION,
                "resource {resource} is in maintenance: {message}; try again later");
        row(
                "ACCESS_DENIED",
                Code.PERMISSION_DENIED,
                "resource {resource} is not available to this user from this client at this time, see"
                        + " decisions/{decision}; give this decision id to an administrator, who can look up the rule");
        row("FOLDER_EXISTS", Code.ALREADY_EXISTS, "folder {folder} already exists; choose another id or update it");
        row("FOLDER_NOT_FOUND", Code.NOT_FOUND, "folder {folder} does not exist; list the folders or create it");
        row(
                "FOLDER_NOT_EMPTY",
                Code.FAILED_PRECONDITION,
                "folder {folder} has {folders:folder} and {resources:resource} in it; remove them first, or move them"
                        + " and give them its access rules");
        row(
                "FOLDER_IN_ITSELF",
                Code.FAILED_PRECONDITION,
                "folder {folder} cannot be moved into {parent}, which is one of its subfolders; choose another parent");
        row(
                "FOLDER_TOO_DEEP",
                Code.FAILED_PRECONDITION,
                "folder {folder} would be nested {depth} deep there; the limit is {bound}; choose another parent");
    }

    private static void hosts() {
        row("HOST_NOT_FOUND", Code.NOT_FOUND, "host {host} does not exist; its agent creates it by registering");
        row(
                "HOST_IN_OTHER_POOL",
                Code.FAILED_PRECONDITION,
                "host {host} belongs to pool {expected}, not {found}; 'usher host move' changes that");
        row("HOST_EXISTS", Code.ALREADY_EXISTS, "host {host} already exists; choose another id, or remove it first");
        row("HOST_IS_UP", Code.FAILED_PRECONDITION, "host {host} is up; stop its agent and wait until it is lost");
        row(
                "HOST_DISABLED",
                Code.FAILED_PRECONDITION,
                "host {host} of the user's session admits no users; enable or drain it, or end the session");
        row(
                "TOO_FEW_OPEN_HOSTS",
                Code.FAILED_PRECONDITION,
                "this would leave {found:host} open in pool {pool}; the minimum is {expected}; open another one first,"
                        + " or allow it");
        row("HOST_IS_LOST", Code.FAILED_PRECONDITION, "host {host} is lost; its agent has to register again");
        row(
                "STALE_INCARNATION",
                Code.ABORTED,
                "the message is from an earlier registration of host {host}; register again");
        row(
                "HOST_HAS_AGENT",
                Code.FAILED_PRECONDITION,
                "another agent is registered for host {host}; stop it, or start this one with a different host id");
        row(
                "STALE_EPOCH",
                Code.ABORTED,
                "message {found} is outdated: expected a number above {expected_above}; send the next one");
        row(
                "LEASE_NOT_OVER",
                Code.FAILED_PRECONDITION,
                "host {host} has not answered for {found}, expected {expected}; it may still admit users");
    }

    private static void sessions() {
        row("SESSION_NOT_FOUND", Code.NOT_FOUND, "session {session} does not exist; list the sessions");
        row(
                "ILLEGAL_STATE",
                Code.FAILED_PRECONDITION,
                "session {session} is {found}, expected {expected}; read it, then act");
        row(
                "SESSION_ENDING",
                Code.FAILED_PRECONDITION,
                "session {session} is being logged off; ask again when it has ended",
                Duration.ofSeconds(1));
        row(
                "USER_ON_THE_WAY",
                Code.FAILED_PRECONDITION,
                "the user is already connecting to session {session} with a ticket; there is nothing to prelaunch");
        row(
                "NO_SEAT",
                Code.RESOURCE_EXHAUSTED,
                "no host can take a session of resource {resource}; decisions/{decision} says why; try again later",
                Duration.ofSeconds(5));
    }

    private static void limits() {
        row(
                "USER_LIMIT_REACHED",
                Code.RESOURCE_EXHAUSTED,
                "user {user} has {found:session}, and the limit is {limit} ({kind}); end one or reconnect to it",
                Duration.ofSeconds(5));
        row(
                "RESOURCE_LIMIT_REACHED",
                Code.RESOURCE_EXHAUSTED,
                "resource {resource} has {found:user}, and the limit is {limit}; try again later",
                Duration.ofSeconds(5));
    }

    private static void queue() {
        row(
                "QUEUE_FULL",
                Code.RESOURCE_EXHAUSTED,
                "the queue of {queue} for resource {resource} is full ({bound:entry}); try again later",
                Duration.ofSeconds(5));
        row(
                "NOT_WAITING",
                Code.NOT_FOUND,
                "{entry} is not in a queue: it was cancelled, or the user has a session; request a session again");
        row(
                "WAIT_TIMED_OUT",
                Code.RESOURCE_EXHAUSTED,
                "no seat of resource {resource} became free in time for {entry}; ask again, or wait longer");
        row(
                "WAIT_CANCELLED",
                Code.FAILED_PRECONDITION,
                "queue entry {entry} for resource {resource} was cancelled; request a session again");
        row(
                "CLIENT_GONE",
                Code.FAILED_PRECONDITION,
                "the client of {entry} for resource {resource} was disconnected for too long; request a session again");
    }

    private static void bindings() {
        row(
                "BINDING_EXISTS",
                Code.ALREADY_EXISTS,
                "host {host} of pool {pool} belongs to {owner} already; delete that binding first");
        row("BINDING_NOT_FOUND", Code.NOT_FOUND, "host {host} is not bound to a user or device; list the bindings");
        row(
                "BOUND_HOST_UNAVAILABLE",
                Code.FAILED_PRECONDITION,
                "host {host} belongs to {owner} and is {found}, and resource {resource} cannot use another host;"
                        + " bring it back, or delete the binding");
        row(
                "CLIENT_NAME_MISSING",
                Code.INVALID_ARGUMENT,
                "hosts of resource {resource} belong to devices, and the client did not send its name; send it");
    }

    private static void tickets() {
        row(
                "STALE_FENCE",
                Code.ABORTED,
                "a later assignment invalidated ticket {found}, the current one is {expected}; ask for a new"
                        + " assignment");
        row("TICKET_USED", Code.FAILED_PRECONDITION, "ticket {ticket} was already redeemed; ask for a new assignment");
        row(
                "TICKET_EXPIRED",
                Code.FAILED_PRECONDITION,
                "ticket {ticket} was not redeemed in time; ask for a new assignment");
        row(
                "TICKET_FOR_OTHER_HOST",
                Code.FAILED_PRECONDITION,
                "the ticket is for host {expected}, but was used at {found}; ask for a new assignment");
    }

    private static void availability() {
        row(
                "OVERLOADED",
                Code.RESOURCE_EXHAUSTED,
                "the broker is at its limit ({detail}); nothing was done, try again after the given delay",
                Duration.ofMillis(100));
        row(
                "NO_PRIMARY",
                Code.UNAVAILABLE,
                "the site has no primary at present; nothing was done, try again with the same request id",
                Duration.ofMillis(200));
        row(
                "NOT_READY",
                Code.UNAVAILABLE,
                "the broker is starting, catching up or stopping; nothing was done, try another broker",
                Duration.ofMillis(500));
        // Clients treat it like a broker that cannot be reached, and ask another one.
        row(
                "BROKER_NOT_SERVING",
                Code.UNAVAILABLE,
                "broker {broker} is {found} and does not serve this; nothing was done, ask another one");
        row(
                "EXPIRED",
                Code.DEADLINE_EXCEEDED,
                "the deadline passed before the request was submitted; nothing was done, allow more time");
        row(
                "OUTCOME_UNKNOWN",
                Code.UNAVAILABLE,
                "the request was submitted, but its outcome is unknown; try again with the same request id",
                Duration.ofMillis(100));
        row("FAULT", Code.INTERNAL, "internal error; look for incident {incident} in the broker's log and report it");
    }

    private static void reading() {
        row(
                "REVISION_COMPACTED",
                Code.OUT_OF_RANGE,
                "changes are kept after revision {oldest}, asked for those after {asked};"
                        + " list, then watch from the revision of the list");
        row(
                "SLOW_CONSUMER",
                Code.OUT_OF_RANGE,
                "the watcher fell behind revision {oldest}, the oldest that is kept;"
                        + " list, then watch from the revision of the list");
        row(
                "DECISION_NOT_FOUND",
                Code.NOT_FOUND,
                "{decision} is unknown or no longer kept; assign again to get a new one");
        row(
                "INVALID_PAGE_TOKEN",
                Code.INVALID_ARGUMENT,
                "the page token does not belong to this method and these arguments; start without a token");
    }

    private static void row(String reason, Code code, String message) {
        put(reason, new Row(code, message, Optional.empty()));
    }

    private static void row(String reason, Code code, String message, Duration retryAfter) {
        put(reason, new Row(code, message, Optional.of(retryAfter)));
    }

    private static void put(String reason, Row row) {
        ROWS.put(ErrorReason.valueOf(StatusMapping.REASON_PREFIX + reason), row);
    }
}
