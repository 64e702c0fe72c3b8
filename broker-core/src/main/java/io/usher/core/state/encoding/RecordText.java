package io.usher.core.state.encoding;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats records as short texts for people, the same on every JVM. Walks the records themselves, so that a new
 * component cannot be forgotten; one that was added after the first release is left out while it has its default value,
 * see {@link AddedLater}.
 */
public enum RecordText {
    /** Writes all texts as they are, as audit entries below level 7 have them. */
    PLAIN(false),

    /** Puts a text within a list or record in double quotes if it has a separator, so that it can be read again. */
    QUOTED(true);

    private static final String MILLIS = "ms";
    private static final String SEPARATORS = "[]{},=\"";

    private final boolean quotes;

    RecordText(boolean quotes) {
        this.quotes = quotes;
    }

    /** Parses the text of a duration. */
    public static Duration duration(String text) {
        return Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - MILLIS.length())));
    }

    /** The components of a record, those of nested records with dots in between; default values are left out. */
    public Map<String, String> fields(Record value) {
        return fields(value, this::text);
    }

    private static Map<String, String> fields(Record value, Function<Object, String> format) {
        Map<String, String> fields = new LinkedHashMap<>();
        collect("", value, (path, field) -> fields.put(path, format.apply(field)));
        return fields;
    }

    private static void collect(String prefix, Record owner, BiConsumer<String, Object> fields) {
        for (RecordField field : RecordField.of(owner)) {
            Object value = field.read(owner);
            if (field.addedLater() && DefaultValues.is(value)) {
                continue;
            }
            String path = prefix + field.name();
            boolean isPosition = value instanceof LogPosition;
            if (!isPosition
                    && value instanceof Record inner
                    && RecordField.of(inner).size() > 1) {
                collect(path + ".", inner, fields);
            } else {
                fields.accept(path, value);
            }
        }
    }

    public String text(Object value) {
        return text(value, false);
    }

    private String text(Object value, boolean isInner) {
        if (value instanceof Optional<?> optional) {
            return optional.map(present -> text(present, isInner)).orElse("");
        }
        if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? Integer.toString(optional.getAsInt()) : "";
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> text(item, true)).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Duration duration) {
            return duration.toMillis() + MILLIS;
        }
        if (value instanceof Record inner && !(value instanceof LogPosition)) {
            List<RecordField> components = RecordField.of(inner);
            return components.size() == 1
                    ? text(components.get(0).read(inner), isInner)
                    : fields(inner, part -> text(part, true)).entrySet().stream()
                            .map(field -> field.getKey() + "=" + field.getValue())
                            .collect(Collectors.joining(" ", "{", "}"));
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (quotes
                && isInner
                && value instanceof String text
                && text.chars().anyMatch(c -> SEPARATORS.indexOf(c) >= 0)) {
            return '"' + text.replace("\"", "\"\"") + '"';
        }
        // Texts, numbers and booleans; each has one form.
        return String.valueOf(value);
    }
}
