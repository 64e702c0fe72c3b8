package io.usher.node.wire;

import com.google.common.collect.ImmutableSortedMap;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Timestamp;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessEvent.Kind;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** What the reports of the access record contain: in the console, on the command line, and in CSV. */
public final class Reports {
    /** The reports of some kinds of events, by name. */
    public static final SortedMap<String, List<Kind>> KINDS = ImmutableSortedMap.of(
            "sign-ins",
            List.of(
                    Kind.KIND_SIGN_IN,
                    Kind.KIND_SECOND_FACTOR,
                    Kind.KIND_SECOND_FACTOR_MISSING,
                    Kind.KIND_PASSWORD_CHANGED,
                    Kind.KIND_SIGN_OUT),
            "failures",
            List.of(
                    Kind.KIND_SIGN_IN_FAILED,
                    Kind.KIND_SECOND_FACTOR_FAILED,
                    Kind.KIND_LAUNCH_REFUSED,
                    Kind.KIND_LOGON_FAILED,
                    Kind.KIND_ENROLLMENT_REFUSED,
                    Kind.KIND_RENEWAL_REFUSED),
            "usage",
            List.of(
                    Kind.KIND_LAUNCH,
                    Kind.KIND_LOGON,
                    Kind.KIND_LOGON_FAILED,
                    Kind.KIND_CONNECT,
                    Kind.KIND_DISCONNECT,
                    Kind.KIND_SESSION_END,
                    Kind.KIND_END_REQUESTED,
                    Kind.KIND_SHADOW));

    /** The columns of events in CSV. Programs rely on their order, so a new one comes last. */
    public static final List<Field> EVENTS = List.of(
            ofEvent("time", "event_time"),
            ofEvent("event", "kind"),
            ofEvent("user", "user"),
            ofEvent("client_address", "client_address"),
            ofEvent("client_name", "client_name"),
            ofEvent("gateway", "gateway"),
            ofEvent("resource", "resource"),
            ofEvent("host", "host"),
            ofEvent("session", "session"),
            ofEvent("detail", "detail"),
            ofEvent("count", "count"),
            ofEvent("position", "position"));

    /** The columns of totals after the key, in the order of CSV. */
    public static final List<Figure> TOTALS = List.of(
            figure("users", "users", "Users", Grouping.GROUPING_USER),
            figure("sign_ins", "sign_ins", "Sign-ins", Grouping.GROUPING_RESOURCE, Grouping.GROUPING_HOST),
            figure("failed_sign_ins", "failed_sign_ins", "Failed", Grouping.GROUPING_RESOURCE, Grouping.GROUPING_HOST),
            figure("launches", "launches", "Launches"),
            figure("refused_launches", "refused_launches", "Refused"),
            figure("connections", "connections", "Connections"),
            figure("connected_seconds", "connected", "Hours"),
            figure("last_time", "last_time", "Last"),
            figure("failed_logons", "failed_logons", "Failed logons"));

    /** What a column holds. */
    public enum Unit {
        NUMBER,
        DURATION,
        TIME,
        WORD,
        /** The name of an object, such as hosts/h1, of which reports show the id. */
        NAME,
        TEXT
    }

    /** A column of CSV. */
    public record Field(String name, FieldDescriptor source) {
        public Unit unit() {
            return switch (source.getJavaType()) {
                case MESSAGE -> source.getMessageType().equals(Timestamp.getDescriptor()) ? Unit.TIME : Unit.DURATION;
                case ENUM -> Unit.WORD;
                case STRING -> Set.of("resource", "host", "session").contains(name) ? Unit.NAME : Unit.TEXT;
                default -> Unit.NUMBER;
            };
        }
    }

    /**
     * A column of totals.
     *
     * @param head in tables
     * @param pointlessIn the tables that leave it out
     */
    public record Figure(Field field, String head, List<Grouping> pointlessIn) {}

    private Reports() {}

    /** The columns of a table of totals: counts, then hours, then the latest time. */
    public static List<Figure> table(Grouping grouping) {
        return TOTALS.stream()
                .filter(figure -> !figure.pointlessIn().contains(grouping))
                .sorted(Comparator.comparing(figure -> figure.field().unit()))
                .toList();
    }

    private static Field ofEvent(String name, String source) {
        return new Field(name, AccessEvent.getDescriptor().findFieldByName(source));
    }

    private static Figure figure(String name, String source, String head, Grouping... pointlessIn) {
        return new Figure(
                new Field(name, AccessTotal.getDescriptor().findFieldByName(source)), head, List.of(pointlessIn));
    }
}
