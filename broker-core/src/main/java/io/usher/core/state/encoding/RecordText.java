package io.usher.core.state.encoding;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Formats records as short texts for people, the same on every JVM. Walks the records themselves, so that a new
 * component cannot be forgotten; one that was added after the first release is left out while it has its default value,
 * see {@link AddedLater}.
 */
public final class RecordText {

    private static final String MILLIS = "ms";

    private RecordText() {}

    /** Parses the text of a duration. */
    public static Duration duration(String text) {
        return Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - MILLIS.length())));
    }

    /** The components of a record, those of nested records with dots in between; default values are left out. */
    public static Map<String, String> fields(Record value) {
        Map<String, String> fields = new LinkedHashMap<>();
        collect("", value, fields);
        return fields;
    }

    private static void collect(String prefix, Record owner, Map<String, String> fields) {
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
                fields.put(path, text(value));
            }
        }
    }

    public static String text(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(RecordText::text).orElse("");
        }
        if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? Integer.toString(optional.getAsInt()) : "";
        }
        if (value instanceof List<?> list) {
            return list.stream().map(RecordText::text).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Duration duration) {
            return duration.toMillis() + MILLIS;
        }
        if (value instanceof Record inner && !(value instanceof LogPosition)) {
            List<RecordField> components = RecordField.of(inner);
            return components.size() == 1
                    ? text(components.get(0).read(inner))
                    : fields(inner).entrySet().stream()
                            .map(field -> field.getKey() + "=" + field.getValue())
                            .collect(Collectors.joining(" ", "{", "}"));
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        // Texts, numbers and booleans; each has one form.
        return String.valueOf(value);
    }
}
