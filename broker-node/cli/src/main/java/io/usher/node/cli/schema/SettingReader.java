package io.usher.node.cli.schema;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.image.ImageKind;
import io.usher.node.cli.option.StartConverter;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.output.Wording;
import io.usher.node.config.DurationText;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.SpellingSuggestions;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.CounterWeights;
import io.usher.proto.v1.Schedule;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads values of the API as people write them. Throws {@link IllegalArgumentException} with what was expected and
 * found.
 *
 * @param doubts is told why a valid value may have been meant otherwise
 */
public record SettingReader(Instant now, Consumer<String> doubts) {

    private static final ValueOrigin NOWHERE = new ValueOrigin(ValueOrigin.Source.DEFAULT, "default");

    /** Reads the value of a key; empty for the default. */
    public Optional<Object> read(SettingKey key, RawValue raw) {
        if (raw instanceof RawValue.Scalar scalar && isDefault(key, scalar.text())) {
            return key.isAlwaysOn() ? Optional.of(true) : Optional.empty();
        }
        Object value = given(key, raw);
        if (isZeroForUnset(key, value) && key.isInherited()) {
            doubts.accept("0 would mean inherit; write inherit, or a number of at least 1");
        } else if (isZeroForUnset(key, value) && !key.declared().getDefault().isEmpty()) {
            doubts.accept(
                    "0 would mean the default, " + key.declared().getDefault() + "; write a number of at least 1");
        }
        return Optional.of(value).filter(given -> !given.equals(List.of()));
    }

    /** The same for one line of text. */
    public Optional<Object> read(SettingKey key, String text) {
        return read(key, new RawValue.Scalar(NOWHERE, text));
    }

    /** Whether the API cannot tell this value from none. */
    static boolean isZeroForUnset(SettingKey key, Object value) {
        return value.equals(0) && !key.field().hasPresence();
    }

    /** Returns the value that responses have for a key that was not set. */
    public static Object defaultValue(SettingKey key) {
        String text = key.declared().getDefault();
        return text.isEmpty()
                ? key.unset()
                : new SettingReader(Instant.EPOCH, doubt -> {}).given(key, new RawValue.Scalar(NOWHERE, text));
    }

    /** Returns the value of an object, or the default that the API would fill in. */
    public static Object effectiveValue(Message object, SettingKey key) {
        Object value = key.valueIn(object);
        return value.equals(key.unset()) ? defaultValue(key) : value;
    }

    /** Whether a new site could have another value. */
    public static boolean isSet(Message object, SettingKey key) {
        return key.isAlwaysOn() || !effectiveValue(object, key).equals(defaultValue(key));
    }

    private static boolean isDefault(SettingKey key, String text) {
        return text.isEmpty()
                || isUnsetWord(key, text)
                || (text.equalsIgnoreCase("none") && key.field().isRepeated());
    }

    static boolean isUnsetWord(SettingKey key, String text) {
        return !text.isEmpty() && text.equalsIgnoreCase(key.declared().getUnset());
    }

    /** Whether a value is written as several items. */
    static boolean hasItems(SettingKey key) {
        return key.field().isRepeated() || key.holds(CounterWeights.getDescriptor());
    }

    /** Returns the value of a key that {@link #hasItems}. */
    static Object combine(SettingKey key, List<?> items) {
        return key.field().isRepeated() ? items : ItemSyntax.weights(items);
    }

    private Object given(SettingKey key, RawValue raw) {
        if (hasItems(key)) {
            return combine(
                    key,
                    new SettingItems(key, doubts)
                            .of(raw).stream()
                                    .map(item -> item instanceof Message whole ? whole : one(key, (String) item))
                                    .toList());
        }
        if (raw instanceof RawValue.Scalar scalar) {
            return one(key, scalar.text());
        }
        throw new IllegalArgumentException("expected one value, found " + raw.found());
    }

    /** Reads a single value, or an item of a list. */
    Object one(SettingKey key, String text) {
        return switch (key.field().getJavaType()) {
            case INT, LONG -> number(key, text);
            case BOOLEAN -> truth(key, text);
            case ENUM -> word(key, text);
            case MESSAGE -> message(key, text);
            default -> text(key, text);
        };
    }

    private static Integer number(SettingKey key, String text) {
        try {
            // Programs that write JSON often make 20.0 of 20. More zeros may be a thousands separator.
            return Integer.valueOf(text.replaceFirst("\\.0$", ""));
        } catch (NumberFormatException e) {
            String bound = text.matches("[0-9]+") ? " of at most " + Integer.MAX_VALUE : "";
            throw expected("a whole number" + bound + (key.isInherited() ? ", or inherit" : ""), text);
        }
    }

    private static Boolean truth(SettingKey key, String text) {
        List<String> words =
                key.declared().getWordsCount() > 0 ? key.declared().getWordsList() : List.of("false", "true");
        if (text.equalsIgnoreCase(words.get(0)) || text.equalsIgnoreCase("false")) {
            return false;
        }
        if (text.equalsIgnoreCase(words.get(1)) || text.equalsIgnoreCase("true")) {
            return true;
        }
        throw expected(words.get(1) + " or " + words.get(0), text);
    }

    /** Reads the value of an enum. */
    public static EnumValueDescriptor word(SettingKey key, String text) {
        return key.field().getEnumType().getValues().stream()
                .filter(value -> value.getNumber() != 0 && Wording.word(value).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(expected("one of " + String.join(", ", words(key)), text)
                                        .getMessage()
                                + meant(text, words(key))));
    }

    /** Returns the words that an enum takes. */
    static List<String> words(SettingKey key) {
        return Stream.concat(
                        key.field().getEnumType().getValues().stream()
                                .filter(value -> value.getNumber() != 0)
                                .map(Wording::word),
                        key.isInherited() ? Stream.of("inherit") : Stream.empty())
                .toList();
    }

    /** Returns a question for the end of an error if one of the words is close, and otherwise nothing. */
    public static String meant(String text, List<String> words) {
        return SpellingSuggestions.closest(text, words)
                .map(closest -> "; did you mean " + closest + "?")
                .orElse("");
    }

    private Object message(SettingKey key, String text) {
        if (key.holds(Duration.getDescriptor())) {
            return duration(key, text);
        }
        if (key.holds(Timestamp.getDescriptor())) {
            return key.field().getContainingType().equals(Schedule.getDescriptor()) ? start(text) : end(text);
        }
        return ItemSyntax.of(key).orElseThrow().parser().apply(text);
    }

    private Duration duration(SettingKey key, String text) {
        String zero = key.declared().getZero();
        if (!zero.isEmpty() && text.equalsIgnoreCase(zero)) {
            return Duration.getDefaultInstance();
        }
        try {
            long millis = DurationText.parse(text).toMillis();
            if (millis == 0 && !zero.isEmpty()) {
                String min = key.declared().getMin().isEmpty()
                        ? "1s"
                        : key.declared().getMin();
                doubts.accept(text + " would mean never; write never, or a time of at least " + min);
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
        throw expected("a date with the time, as in 2026-11-24T22:00", text);
    }

    private Timestamp end(String text) {
        if (text.equalsIgnoreCase("now")) {
            doubts.accept("now would mean another time at each run; write a date");
            return Timestamps.fromMillis(now.toEpochMilli());
        }
        try {
            Instant end = text.contains("T")
                    ? Instant.parse(text)
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            // The brokers know no time before 1970.
            return end.isAfter(Instant.EPOCH) ? Timestamps.fromMillis(end.toEpochMilli()) : Timestamps.fromSeconds(1);
        } catch (DateTimeParseException | ArithmeticException e) {
            throw expected("a date such as 2027-03-01, now or always", text);
        }
    }

    private static String text(SettingKey key, String text) {
        if (!key.isReference()) {
            // A browser adds the slash to an address that is copied from it.
            return key.declared().getValueName().equals("URL") ? text.replaceFirst("/$", "") : text;
        }
        String prefix = key.declared().getCollection() + "/";
        String id = text.startsWith(prefix) ? text.substring(prefix.length()) : text;
        if (id.isEmpty() || id.indexOf('/') >= 0) {
            throw expected("a name", text);
        }
        return prefix + id;
    }

    /** Returns the kind of image that a key takes, if any. */
    public static Optional<ImageKind> image(SettingKey key) {
        return switch (key.name()) {
            case "icon" -> Optional.of(ImageKind.ICON);
            case "logo" -> Optional.of(ImageKind.LOGO);
            default -> Optional.empty();
        };
    }

    /** Replaces the name of an image file with its content. */
    public static Object withImage(SettingKey key, Object value, Function<String, Path> file) {
        return image(key).isPresent() && value instanceof String name && IconText.isFileName(name)
                ? image(key).get().read(file.apply(name))
                : value;
    }

    static IllegalArgumentException expected(String what, String text) {
        return new IllegalArgumentException("expected " + what + ", found '" + shown(text) + "'");
    }

    private static String shown(String text) {
        return text.length() <= RawValue.MAX_SHOWN ? text : text.substring(0, RawValue.MAX_SHOWN) + "…";
    }
}
