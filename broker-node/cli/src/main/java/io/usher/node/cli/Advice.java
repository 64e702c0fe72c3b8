package io.usher.node.cli;

import io.usher.proto.v1.ErrorReason;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Commands and options that help after a refusal. For all other reasons the command line repeats what the broker says
 * that can be done.
 */
public final class Advice {
    private static final String PREFIX = "ERROR_REASON_";
    private static final Map<ErrorReason, String> BY_REASON = byReason();

    private Advice() {}

    /**
     * Returns the advice for a reason; empty where no command of its own helps, and for reasons of a newer broker.
     *
     * @param reason name of an ErrorReason without its prefix
     */
    public static Optional<String> about(String reason) {
        String name = PREFIX + reason.toUpperCase(Locale.ROOT);
        return BY_REASON.entrySet().stream()
                .filter(entry -> entry.getKey().name().equals(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static Map<ErrorReason, String> byReason() {
        Map<ErrorReason, String> advice = new EnumMap<>(ErrorReason.class);
        general(advice);
        objects(advice);
        brokers(advice);
        schedules(advice);
        bindings(advice);
        queue(advice);
        sessions(advice);
        agents(advice);
        return advice;
    }

    private static void general(Map<ErrorReason, String> advice) {
        advice.put(
                ErrorReason.ERROR_REASON_PERMISSION_DENIED,
                "see 'usher role whoami' for your identity and roles, and ask an administrator of the site");
        advice.put(
                ErrorReason.ERROR_REASON_UNAUTHENTICATED,
                "present a certificate with --cert and --key, or a valid token with --token-file");
        advice.put(ErrorReason.ERROR_REASON_ROLE_NOT_GRANTED, "see 'usher role list'");
        advice.put(
                ErrorReason.ERROR_REASON_LAST_ADMINISTRATOR,
                "grant the admin role to another identity first with 'usher role grant'");
        advice.put(
                ErrorReason.ERROR_REASON_SITE_NOT_FOUNDED,
                "start the site's brokers, the first time with 'usher server --storage-first-start'");
        advice.put(
                ErrorReason.ERROR_REASON_SITE_NOT_SERVED,
                "specify one of those with --site, or the site's brokers with --server");
        advice.put(ErrorReason.ERROR_REASON_SITE_NOT_NAMED, "specify one of them with --site or USHER_SITE");
        advice.put(ErrorReason.ERROR_REASON_TOO_MANY, "delete some of them first");
        advice.put(
                ErrorReason.ERROR_REASON_NO_PRIMARY,
                "see 'usher cluster status': a majority of the brokers must be running");
        advice.put(ErrorReason.ERROR_REASON_EXPIRED, "allow more time with --timeout");
        advice.put(
                ErrorReason.ERROR_REASON_REVISION_COMPACTED,
                "watch without --after-revision, or list first and watch from the revision of that list");
    }

    private static void queue(Map<ErrorReason, String> advice) {
        advice.put(ErrorReason.ERROR_REASON_QUEUE_FULL, "see 'usher queue list', and try again later");
        advice.put(ErrorReason.ERROR_REASON_NOT_WAITING, "see 'usher queue list'");
        advice.put(
                ErrorReason.ERROR_REASON_WAIT_TIMED_OUT,
                "wait longer with --wait, or see 'usher queue list' and 'usher host list'");
    }

    private static void brokers(Map<ErrorReason, String> advice) {
        advice.put(ErrorReason.ERROR_REASON_BROKER_NOT_FOUND, "see 'usher broker list'");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_IS_PRIMARY, "promote another broker first with 'usher broker promote'");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_REMOVED,
                "give the machine another broker.id and an empty storage directory, then add it");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_DISABLED,
                "enable it with 'usher broker enable', or specify another broker");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_IS_STANDBY,
                "give it a vote with 'usher broker update --standby false'");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_NOT_STANDBY,
                "make it a standby with 'usher broker update --standby true', which removes its vote");
        advice.put(
                ErrorReason.ERROR_REASON_BROKER_NOT_SERVING,
                "specify another broker with --server, or enable this one with 'usher broker enable'");
        advice.put(ErrorReason.ERROR_REASON_WOULD_LOSE_QUORUM, "see 'usher cluster status'");
    }

    private static void objects(Map<ErrorReason, String> advice) {
        advice.put(ErrorReason.ERROR_REASON_POOL_EXISTS, "choose another id, or change it with 'usher pool update'");
        advice.put(ErrorReason.ERROR_REASON_POOL_NOT_FOUND, "see 'usher pool list'");
        advice.put(
                ErrorReason.ERROR_REASON_RESOURCE_EXISTS,
                "choose another id, or change it with 'usher resource update'");
        advice.put(
                ErrorReason.ERROR_REASON_COMMAND_LINE_MISSING,
                "set the command line of the application with --command-line");
        advice.put(ErrorReason.ERROR_REASON_RESOURCE_NOT_FOUND, "see 'usher resource list'");
        advice.put(
                ErrorReason.ERROR_REASON_ACCESS_DENIED,
                "'usher explain' names the rule, 'usher resource get -o wide' shows all of them");
        advice.put(
                ErrorReason.ERROR_REASON_FOLDER_EXISTS, "choose another id, or change it with 'usher folder update'");
        advice.put(ErrorReason.ERROR_REASON_FOLDER_IN_ITSELF, "choose another parent: see 'usher folder list'");
        advice.put(ErrorReason.ERROR_REASON_FOLDER_NOT_FOUND, "see 'usher folder list'");
        advice.put(ErrorReason.ERROR_REASON_CHANGE_NOT_FOUND, "see 'usher audit list'");
        advice.put(ErrorReason.ERROR_REASON_LOCKOUT, "add a replacement first, or confirm with --allow-lockout");
        advice.put(ErrorReason.ERROR_REASON_NOT_REVERTIBLE, "see the change with 'usher audit list -o json'");
        advice.put(
                ErrorReason.ERROR_REASON_TOKEN_KEYS_UNKNOWN,
                "try again; if the error persists, the log of the broker says why it cannot reach oidc.issuer");
        advice.put(ErrorReason.ERROR_REASON_HOST_NOT_FOUND, "see 'usher host list'");
        advice.put(
                ErrorReason.ERROR_REASON_TOO_FEW_OPEN_HOSTS,
                "enable another host first, or use --allow-below-minimum with 'drain', 'disable' or the schedule");
        advice.put(ErrorReason.ERROR_REASON_HOST_DISABLED, "enable it with 'usher host enable', or end the session");
        advice.put(
                ErrorReason.ERROR_REASON_DECISION_NOT_FOUND,
                "only the latest decisions are kept: see 'usher decision list'");
    }

    private static void bindings(Map<ErrorReason, String> advice) {
        advice.put(
                ErrorReason.ERROR_REASON_BINDING_EXISTS,
                "see 'usher binding list', and delete that one with 'usher binding delete'");
        advice.put(ErrorReason.ERROR_REASON_BINDING_NOT_FOUND, "see 'usher binding list'");
        advice.put(
                ErrorReason.ERROR_REASON_BOUND_HOST_UNAVAILABLE,
                "see 'usher host get'; bring the host back, or run 'usher binding delete' to get another one;"
                        + " for a host that is off, use --wait");
        advice.put(ErrorReason.ERROR_REASON_MACHINE_FAILED, "see 'usher host get', fix the cause, and ask again");
        advice.put(
                ErrorReason.ERROR_REASON_HOST_HAS_NO_MACHINE, "set one with 'usher host update --machine DRIVER:ID'");
        advice.put(ErrorReason.ERROR_REASON_CLIENT_NAME_MISSING, "specify the device with --client-name");
    }

    private static void schedules(Map<ErrorReason, String> advice) {
        advice.put(ErrorReason.ERROR_REASON_NOTIFICATION_RULE_NOT_FOUND, "see 'usher notification rules'");
        advice.put(
                ErrorReason.ERROR_REASON_SCHEDULE_EXISTS,
                "choose another id, or remove it with 'usher schedule delete'");
        advice.put(ErrorReason.ERROR_REASON_SCHEDULE_NOT_FOUND, "see 'usher schedule list'");
    }

    private static void sessions(Map<ErrorReason, String> advice) {
        advice.put(ErrorReason.ERROR_REASON_SESSION_NOT_FOUND, "see 'usher session list'");
        advice.put(ErrorReason.ERROR_REASON_ILLEGAL_STATE, "see 'usher session get' for its state");
        advice.put(ErrorReason.ERROR_REASON_SESSION_ENDING, "try again when 'usher session list' no longer shows it");
        advice.put(
                ErrorReason.ERROR_REASON_USER_ON_THE_WAY,
                "no action is needed: the user has a session and is about to open it");
        advice.put(
                ErrorReason.ERROR_REASON_NO_SEAT,
                "see 'usher host list'; wait for a seat with 'usher assign --wait', or add or enable a host");
        advice.put(ErrorReason.ERROR_REASON_USER_LIMIT_REACHED, "end one of the user's sessions, or raise the limit");
        advice.put(
                ErrorReason.ERROR_REASON_RESOURCE_LIMIT_REACHED,
                "see 'usher session list --resource'; wait, or raise the limit with 'usher resource update'");
    }

    private static void agents(Map<ErrorReason, String> advice) {
        advice.put(
                ErrorReason.ERROR_REASON_HOST_IS_LOST,
                "wait until its agent is back, or assign without --prelaunch, which abandons the session there");
    }
}
