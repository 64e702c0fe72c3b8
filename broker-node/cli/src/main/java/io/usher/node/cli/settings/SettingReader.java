package io.usher.node.cli.settings;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.option.ItemConverter;
import io.usher.node.cli.option.StartConverter;
import io.usher.node.cli.output.Wording;
import io.usher.node.config.DurationText;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.SpellingSuggestions;
import io.usher.proto.v1.Site;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads values of the API as options take them. Throws {@link IllegalArgumentException} with what was expected and
 * found.
 *
 * @param doubts is told why a valid value may have been meant otherwise
 */
record SettingReader(Instant now, Consumer<String> doubts) {

    /** Reads the defaults, which have no times and leave no doubt. */
    static final SettingReader DEFAULTS = new SettingReader(Instant.EPOCH, doubt -> {});

    /** Settings for which "never" is a time that has no end, and not one that is not set. */
    private static final Set<String> ENDLESS = Set.of("linger_timeout", "disconnected_timeout");

    /** Settings that are otherwise taken from the pool or the site. */
    private static final Set<String> INHERITED = Set.of(
            "host_weight",
            "max_sessions_per_host",
            "weight",
            "max_sessions",
            "pending_logon_limit",
            "reconnect_match",
            "linger_timeout",
            "disconnected_timeout");

    private static final Set<String> REFERENCES = Set.of("pool", "pools", "folder", "parent");

    /** Reads the value of a key; empty for the default. */
    Optional<Object> read(SettingKey key, RawValue raw) {
        if (raw instanceof RawValue.Scalar scalar && isDefault(key, scalar.text())) {
            return Optional.empty();
        }
        Object value = given(key, raw);
        doubtZero(key, value);
        return Optional.of(value).filter(given -> !given.equals(List.of()));
    }

    /** In some fields of the API, 0 stands for something else. */
    private void doubtZero(SettingKey key, Object value) {
        FieldDescriptor field = key.field();
        // The site has nothing to inherit from, and its options take 0 for the default.
        boolean isInherited = INHERITED.contains(field.getName())
                && !field.getContainingType().equals(Site.getDescriptor());
        boolean isUnset = value.equals(0) && !field.hasPresence();
        if (isUnset && isInherited) {
            doubts.accept("0 would mean inherit; write inherit, or a number of at least 1");
        } else if (isUnset && !key.defaultValue().isEmpty()) {
            doubts.accept("0 would mean the default, " + key.defaultValue() + "; write a number of at least 1");
        }
    }

    /** The default of a key as the API tells it; that of the field where there is none. */
    Object defaultValue(SettingKey key) {
        return key.defaultValue().isEmpty()
                ? unset(key.field())
                : given(key, new RawValue.Scalar(SettingsFile.NOWHERE, key.defaultValue()));
    }

    static Object unset(FieldDescriptor field) {
        if (field.isRepeated()) {
            return List.of();
        }
        return field.hasPresence() ? Optional.empty() : field.getDefaultValue();
    }

    /** The value that an object has; an empty optional for none, as {@link #defaultValue} tells it. */
    static Object of(Message object, SettingKey key) {
        FieldDescriptor field = key.field();
        return field.hasPresence() && !object.hasField(field) ? Optional.empty() : object.getField(field);
    }

    private static boolean isDefault(SettingKey key, String text) {
        FieldDescriptor field = key.field();
        boolean isEndless = text.equalsIgnoreCase("never")
                && Set.of("binding_unused", "idle_timeout").contains(field.getName());
        return text.isEmpty()
                || (text.equalsIgnoreCase("inherit") && INHERITED.contains(field.getName()))
                || (text.equalsIgnoreCase("none")
                        && (field.isRepeated() || key.name().equals("logo")))
                || isEndless;
    }

    private Object given(SettingKey key, RawValue raw) {
        FieldDescriptor field = key.field();
        if (field.isRepeated()) {
            return new SettingItems(field, doubts)
                    .of(raw).stream()
                            .map(item -> item instanceof Message whole ? whole : one(field, (String) item))
                            .toList();
        }
        if (SettingItems.isMap(field)) {
            return new SettingItems(field, doubts).weights(raw);
        }
        if (raw instanceof RawValue.Scalar scalar) {
            return one(field, scalar.text());
        }
        throw new IllegalArgumentException("expected one value, found " + raw.found());
    }

    private Object one(FieldDescriptor field, String text) {
        return switch (field.getJavaType()) {
            case INT, LONG -> number(field, text);
            case BOOLEAN -> truth(text);
            case ENUM -> word(field, text);
            case MESSAGE -> message(field, text);
            default -> isReference(field) ? reference(field, text) : text;
        };
    }

    private static Integer number(FieldDescriptor field, String text) {
        try {
            // Programs that write JSON often make 20.0 of 20. More zeros may be a thousands separator.
            return Integer.valueOf(text.replaceFirst("\\.0$", ""));
        } catch (NumberFormatException e) {
            String inherit = INHERITED.contains(field.getName()) ? ", or inherit" : "";
            throw new IllegalArgumentException(
                    "expected a whole number" + inherit + ", found '" + shown(text) + "'", e);
        }
    }

    private static Boolean truth(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException("expected true or false, found '" + shown(text) + "'");
        }
        return Boolean.valueOf(text);
    }

    static EnumValueDescriptor word(FieldDescriptor field, String text) {
        List<EnumValueDescriptor> values = field.getEnumType().getValues().stream()
                .filter(value -> value.getNumber() != 0)
                .toList();
        return values.stream()
                .filter(value -> Wording.word(value).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> words = values.stream().map(Wording::word).toList();
                    return new IllegalArgumentException("expected one of " + String.join(", ", words) + ", found '"
                            + shown(text) + "'" + meant(text, words));
                });
    }

    static String meant(String text, List<String> words) {
        return SpellingSuggestions.closest(text, words)
                .map(closest -> "; did you mean " + closest + "?")
                .orElse("");
    }

    private Object message(FieldDescriptor field, String text) {
        String type = field.getMessageType().getFullName();
        if (type.equals(Duration.getDescriptor().getFullName())) {
            return duration(field, text);
        }
        return type.equals(Timestamp.getDescriptor().getFullName()) ? start(text) : ItemConverter.read(type, text);
    }

    private Duration duration(FieldDescriptor field, String text) {
        if (text.equalsIgnoreCase("never") && ENDLESS.contains(field.getName())) {
            return Duration.getDefaultInstance();
        }
        try {
            long millis = DurationText.parse(text).toMillis();
            if (millis == 0 && ENDLESS.contains(field.getName())) {
                doubts.accept(text + " would mean never; write never, or a time of at least 1s");
            }
            return Durations.fromMillis(millis);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + ", found '" + shown(text) + "'", e);
        }
    }

    /**
     * Reads a timestamp, or a {@link StartConverter.Start} that still needs the zone of its schedule. Rejects a bare
     * time of day, which would mean a different start each time the file is applied.
     */
    private Object start(String text) {
        try {
            LocalTime.parse(text);
        } catch (DateTimeParseException e) {
            try {
                StartConverter.Start start = new StartConverter().convert(text);
                return start.isLocal()
                        ? start
                        : Timestamps.fromMillis(start.in(ZoneOffset.UTC, now).toEpochMilli());
            } catch (TypeConversionException unknown) {
                throw new IllegalArgumentException(unknown.getMessage(), unknown);
            }
        }
        throw new IllegalArgumentException(
                "expected a date with the time, as in 2026-11-24T22:00, found '" + text + "'");
    }

    private static String reference(FieldDescriptor field, String text) {
        String collection = field.getName().startsWith("pool") ? "pools" : "folders";
        String id = text.startsWith(collection + "/") ? text.substring(collection.length() + 1) : text;
        if (id.isEmpty() || id.indexOf('/') >= 0) {
            throw new IllegalArgumentException("expected a name, found '" + shown(text) + "'");
        }
        return collection + "/" + id;
    }

    /** Whether the value names another object. */
    static boolean isReference(FieldDescriptor field) {
        return REFERENCES.contains(field.getName());
    }

    /** Whether 0 means that the time never ends. */
    static boolean isEndless(FieldDescriptor field) {
        return ENDLESS.contains(field.getName());
    }

    private static String shown(String text) {
        return text.length() <= RawValue.MAX_SHOWN ? text : text.substring(0, RawValue.MAX_SHOWN) + "…";
    }
}
