package io.usher.node.command;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Values for any field of the API. Most are valid, and many mean something to YAML or to the syntax of an option. */
final class RandomSettings {

    private static final List<String> IDS =
            List.of("a", "none", "null", "true", "inherit", "action", "007", "1e3", "2030-01-01", "0x1f");
    private static final List<String> PIECES =
            List.of(("a~b~Paul~ ~  ~,~, ~;~|~=~:~: ~\"~'~\\~#~ #~*~&~!~@~%~-~- ~?~[~]~{~}~>~/~"
                            + "\u00fc~\u00a0~\u2028~\u2029~\ufeff~"
                            + "\uffff~\ud83d\ude00~null~none~inherit~never~0~cn=x~not ~, cn:bob~, b: deny~, 0s=drain~"
                            + "C:\\Putty~a text that is long enough to be folded where it is repeated")
                    .split("~"));
    private static final List<Long> MILLIS = List.of(0L, 1L, 1_000L, 1_500L, 45_000L, 600_000L, 86_400_000L, -60_000L);

    private final Random random;

    RandomSettings(long seed) {
        this.random = new Random(seed);
    }

    List<String> ids() {
        return IDS;
    }

    <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    String text() {
        return Stream.generate(() -> oneOf(PIECES))
                .limit(1L + random.nextInt(5))
                .collect(Collectors.joining());
    }

    /** Replaces the value of a field. */
    void set(Message.Builder object, FieldDescriptor field) {
        Supplier<Object> one = () -> value(object, field);
        object.setField(
                field,
                field.isRepeated()
                        ? Stream.generate(one).limit(1L + random.nextInt(2)).toList()
                        : one.get());
    }

    private Object value(Message.Builder object, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT ->
                oneOf(
                        field.getName().equals("user_task_limit")
                                ? List.of(250, 500, 4_000)
                                : List.of(0, 1, 2, 30, 80, 100, 250));
            case BOOLEAN -> random.nextBoolean();
            case ENUM -> oneOf(field.getEnumType().getValues().stream().skip(1).toList());
            case MESSAGE -> message(object.newBuilderForField(field));
            default -> string(field);
        };
    }

    private Message message(Message.Builder message) {
        if (message instanceof Duration.Builder) {
            return Durations.fromNanos(oneOf(MILLIS) * 1_000_000 + oneOf(List.of(0, 0, 0, 0, 0, 7)));
        }
        if (message instanceof Timestamp.Builder) {
            return Timestamps.fromMillis(Run.NOW.toEpochMilli() + 86_400_000L + random.nextInt(Integer.MAX_VALUE));
        }
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isOptional = List.of("title", "text", "alias", "endpoint").contains(field.getName());
            if (!isOptional || random.nextBoolean()) {
                set(message, field);
            }
        }
        return message.build();
    }

    private String string(FieldDescriptor field) {
        return switch (field.getName()) {
            case "pool", "pools" -> "pools/" + oneOf(IDS);
            case "folder", "parent" -> "folders/" + oneOf(IDS);
            case "rule_id", "key", "value", "zone", "name" -> oneOf(IDS);
            case "endpoint", "agentless_address" -> text().replace(" ", "") + ":3389";
            case "network" -> oneOf(List.of("10.1.0.0/16", "2001:db8::/32", "::/0"));
            case "recurrence" -> oneOf(List.of("*/5 2 * * 0", "0 2,14 * * *"));
            case "time_zone" -> oneOf(List.of("Europe/Berlin", "+01:00", "UTC", text()));
            case "icon" -> oneOf(List.of("terminal", "data:image/png;base64,iVBORw0KGgpJRU5ErkJggg=="));
            case "logo" -> "data:image/png;base64,iVBORw0KGgpJRU5ErkJggg==";
            case "color" -> "#00558c";
            case "portal_url" -> "https://desk.example:8443";
            case "second_factor_exempt_networks" -> oneOf(List.of("10.1.0.0/16", "2001:db8::/32"));
            case "second_factor_claims" -> oneOf(List.of("amr=mfa", "acr=" + text()));
            case "window" -> oneOf(List.of("mon-fri 07:30-18:00", "sat,sun 22:00-06:00"));
            case "holidays" -> oneOf(List.of("2027-05-06", "12-24..01-01"));
            case "machine" -> "kvm:" + oneOf(IDS);
            case "template" -> "kvm:image-" + oneOf(IDS);
            case "objects" -> oneOf(List.of(text(), text(), text(), "10.0.0.0/8", "sat,sun 00:00-24:00 utc"));
            default -> text();
        };
    }
}
