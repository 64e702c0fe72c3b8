package io.usher.node.api.mapping;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.SessionId;
import java.util.Optional;
import java.util.function.Function;

/** Reads and writes resource names of the API, such as pools/{pool}. Readers throw {@link IllegalArgumentException}. */
public final class Names {

    private static final String POOLS = "pools/";
    private static final String SCHEDULES = "schedules/";
    private static final String NOTIFICATION_RULES = "notificationRules/";
    private static final String GATEWAYS = "gateways/";
    private static final String HOSTS = "hosts/";
    private static final String RESOURCES = "resources/";
    private static final String FOLDERS = "folders/";
    private static final String SESSIONS = "sessions/";
    private static final String QUEUE_ENTRIES = "queueEntries/";
    private static final String ACTIONS = "actions/";
    private static final String BROKERS = "brokers/";
    private static final String BINDINGS = "bindings/";
    private static final String DECISIONS = "decisions/";
    private static final String JOIN_TOKENS = "joinTokens/";
    private static final String CREDENTIALS = "credentials/";
    /** Name of the one site that a broker belongs to. */
    public static final String SITE = "site";

    private Names() {}

    public static String of(ScheduleId id) {
        return SCHEDULES + id;
    }

    public static ScheduleId schedule(String name) {
        return new ScheduleId(last(SCHEDULES, "schedules/{schedule}", name));
    }

    public static String of(GatewayId id) {
        return GATEWAYS + id;
    }

    public static GatewayId gateway(String name) {
        return new GatewayId(last(GATEWAYS, "gateways/{gateway}", name));
    }

    public static String of(NotificationRuleId id) {
        return NOTIFICATION_RULES + id;
    }

    public static NotificationRuleId notificationRule(String name) {
        return new NotificationRuleId(last(NOTIFICATION_RULES, "notificationRules/{notification_rule}", name));
    }

    /** Name of the notification that the command at this position created. */
    public static String ofNotification(LogPosition position) {
        return "notifications/" + position;
    }

    public static String ofCredential(CredentialId id) {
        return CREDENTIALS + id;
    }

    public static CredentialId credential(String name) {
        return new CredentialId(last(CREDENTIALS, "credentials/{credential}", name));
    }

    /** Name of the join token that the command at this position created. */
    public static String ofJoinToken(LogPosition id) {
        return JOIN_TOKENS + id;
    }

    public static LogPosition joinToken(String name) {
        return LogPosition.parse(last(JOIN_TOKENS, "joinTokens/{join_token}", name));
    }

    public static String of(PoolId id) {
        return POOLS + id;
    }

    public static String of(HostId id) {
        return HOSTS + id;
    }

    public static String of(ResourceId id) {
        return RESOURCES + id;
    }

    public static String of(FolderId id) {
        return FOLDERS + id;
    }

    public static String of(SessionId id) {
        return SESSIONS + id;
    }

    public static String of(QueueEntryId id) {
        return QUEUE_ENTRIES + id;
    }

    public static QueueEntryId queueEntry(String name) {
        return QueueEntryId.parse(last(QUEUE_ENTRIES, "queueEntries/{queue_entry}", name));
    }

    public static String of(BrokerId id) {
        return BROKERS + id;
    }

    /** Name of the decision that the command at this position created. */
    public static String ofDecision(LogPosition position) {
        return DECISIONS + position;
    }

    public static PoolId pool(String name) {
        return new PoolId(last(POOLS, "pools/{pool}", name));
    }

    public static HostId host(String name) {
        return new HostId(last(HOSTS, "hosts/{host}", name));
    }

    /** Name of the binding of a host. */
    public static String ofBinding(HostId host) {
        return BINDINGS + host;
    }

    public static HostId binding(String name) {
        return new HostId(last(BINDINGS, "bindings/{host}", name));
    }

    public static ResourceId resource(String name) {
        return new ResourceId(last(RESOURCES, "resources/{resource}", name));
    }

    public static FolderId folder(String name) {
        return new FolderId(last(FOLDERS, "folders/{folder}", name));
    }

    public static SessionId session(String name) {
        return SessionId.parse(last(SESSIONS, "sessions/{session}", name));
    }

    public static String of(ActionId id) {
        return ACTIONS + id;
    }

    public static BrokerId broker(String name) {
        return new BrokerId(last(BROKERS, "brokers/{broker}", name));
    }

    public static LogPosition decision(String name) {
        return LogPosition.parse(last(DECISIONS, "decisions/{decision}", name));
    }

    /** Name of the advice for a pool that the command at this position created. */
    public static String ofAdvice(LogPosition position, PoolId pool) {
        return "scalingAdvice/" + position + "." + pool;
    }

    /** Whether the name could be that of a session. */
    public static boolean isSession(String name) {
        return name.startsWith(SESSIONS);
    }

    /** Reads a filter: an empty text means none. */
    public static <T> Optional<T> optional(String name, Function<String, T> reader) {
        return name.isEmpty() ? Optional.empty() : Optional.of(reader.apply(name));
    }

    /** Reads a user name from a request; {@link NameForm} decides which names mean the same user. */
    public static UserName user(String name) {
        if (!name.isEmpty() && !NameForm.isVisible(name)) {
            throw new IllegalArgumentException("must contain visible characters, found only blanks or invisible ones");
        }
        return new UserName(NameForm.lowerCase(name));
    }

    private static String last(String collection, String form, String name) {
        if (!name.startsWith(collection)) {
            throw new IllegalArgumentException("must look like " + form + ", found '" + shortened(name) + "'");
        }
        return name.substring(collection.length());
    }

    /** A wrong name may be very long, so the message shortens it. */
    private static String shortened(String name) {
        return name.length() <= 80 ? name : name.substring(0, 80) + "…";
    }
}
