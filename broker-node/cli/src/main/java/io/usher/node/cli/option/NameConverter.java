package io.usher.node.cli.option;

import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Takes {@code office} and {@code pools/office} alike; the API gets the latter. */
public abstract class NameConverter implements ITypeConverter<String> {
    private final String kind;
    private final String collection;

    private NameConverter(String kind, String collection) {
        this.kind = kind;
        this.collection = collection;
    }

    @Override
    public final String convert(String value) {
        String prefix = collection + "/";
        String id = value.startsWith(prefix) ? value.substring(prefix.length()) : value;
        if (id.isEmpty() || id.indexOf('/') >= 0) {
            throw new TypeConversionException(
                    "expected the name of a " + kind + ", such as ID or " + prefix + "ID, found '" + value + "'");
        }
        return prefix + id;
    }

    /** The bare id for a new object; {@code pools/office} is taken as {@code office}. */
    abstract static class IdConverter implements ITypeConverter<String> {
        private final NameConverter names;

        private IdConverter(NameConverter names) {
            this.names = names;
        }

        @Override
        public final String convert(String value) {
            return names.convert(value).substring(names.collection.length() + 1);
        }
    }

    public static final class PoolId extends IdConverter {
        PoolId() {
            super(new Pool());
        }
    }

    public static final class ResourceId extends IdConverter {
        ResourceId() {
            super(new Resource());
        }
    }

    public static final class FolderId extends IdConverter {
        FolderId() {
            super(new Folder());
        }
    }

    public static final class Folder extends NameConverter {
        Folder() {
            super("folder", "folders");
        }
    }

    public static final class Gateway extends NameConverter {
        Gateway() {
            super("gateway", "gateways");
        }
    }

    public static final class Pool extends NameConverter {
        Pool() {
            super("pool", "pools");
        }
    }

    public static final class ScheduleId extends IdConverter {
        ScheduleId() {
            super(new Schedule());
        }
    }

    public static final class Schedule extends NameConverter {
        Schedule() {
            super("schedule", "schedules");
        }
    }

    public static final class NotificationRule extends NameConverter {
        NotificationRule() {
            super("notification rule", "notificationRules");
        }
    }

    public static final class Credential extends NameConverter {
        Credential() {
            super("credential", "credentials");
        }
    }

    public static final class JoinToken extends NameConverter {
        JoinToken() {
            super("join token", "joinTokens");
        }
    }

    public static final class QueueEntry extends NameConverter {
        QueueEntry() {
            super("queue entry", "queueEntries");
        }
    }

    public static final class Binding extends NameConverter {
        Binding() {
            super("host", "bindings");
        }
    }

    public static final class Host extends NameConverter {
        Host() {
            super("host", "hosts");
        }
    }

    public static final class Resource extends NameConverter {
        Resource() {
            super("resource", "resources");
        }
    }

    public static final class Session extends NameConverter {
        Session() {
            super("session", "sessions");
        }
    }

    static final class Decision extends NameConverter {
        Decision() {
            super("decision", "decisions");
        }
    }

    /** Either as lists show it: ids of sessions begin with s-, those of decisions are a bare place in the log. */
    public static final class SessionOrDecision implements ITypeConverter<String> {
        private static final Pattern DECISION = Pattern.compile("decisions/.*|[0-9]+-[0-9]+");
        private static final Pattern SESSION = Pattern.compile("sessions/.*|s-.*");

        @Override
        public String convert(String value) {
            if (DECISION.matcher(value).matches()) {
                return new Decision().convert(value);
            }
            if (SESSION.matcher(value).matches()) {
                return new Session().convert(value);
            }
            throw new TypeConversionException("expected a session such as s-812-3 or a decision such as 812-3, found '"
                    + value + "'; for a user, give --user USER");
        }
    }

    public static final class BrokerId extends IdConverter {
        BrokerId() {
            super(new Broker());
        }
    }

    public static final class Broker extends NameConverter {
        Broker() {
            super("broker", "brokers");
        }
    }
}
