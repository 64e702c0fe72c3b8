package io.usher.node.api.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of an audit entry, read from the text that the core's RecordText has written. */
sealed interface StoredValue {
    /** A text, number, boolean or constant. */
    record Text(String text) implements StoredValue {}

    record Items(List<StoredValue> items) implements StoredValue {}

    /** A record. The names of nested components have dots. */
    record Parts(Map<String, StoredValue> parts) implements StoredValue {
        StoredValue get(String name) {
            return parts.getOrDefault(name, new Text(""));
        }
    }

    /** Empty for a list or a record. */
    default String text() {
        return "";
    }

    default List<StoredValue> items() {
        return List.of();
    }

    /** Reads a list or a record. Of one that was cut off, it returns what is complete. */
    static StoredValue read(String text) {
        return new Reading(text).value(Reading.END_OF_ITEM).orElse(new Text(""));
    }

    /** One pass through a text. */
    final class Reading {
        private static final Pattern END_OF_ITEM = Pattern.compile(", |]");
        private static final Pattern END_OF_PART = Pattern.compile(" [a-zA-Z0-9.]++=|}");
        private static final Pattern NAME = Pattern.compile(" ?([a-zA-Z0-9.]++)=");
        private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"]++|\"\")*+)\"");

        /** More than any record has. Below level 7, brackets in users' texts have no quotes. */
        private static final int MAX_DEPTH = 8;

        private final String text;
        private int position;
        private int depth;

        private Reading(String text) {
            this.text = text;
        }

        /** Empty if the text ends within a simple value. */
        private Optional<StoredValue> value(Pattern end) {
            if (depth < MAX_DEPTH && (text.startsWith("[", position) || text.startsWith("{", position))) {
                depth++;
                StoredValue inner = text.charAt(position++) == '[' ? items() : parts();
                depth--;
                return Optional.of(inner);
            }
            return take(QUOTED)
                    .map(quoted -> quoted.replace("\"\"", "\""))
                    .or(() -> until(end))
                    .map(Text::new);
        }

        private Items items() {
            List<StoredValue> items = new ArrayList<>();
            while (position < text.length() && !skip("]")) {
                value(END_OF_ITEM).ifPresent(items::add);
                skip(", ");
            }
            return new Items(items);
        }

        private Parts parts() {
            Map<String, StoredValue> parts = new LinkedHashMap<>();
            for (Optional<String> name = take(NAME); name.isPresent(); name = take(NAME)) {
                String key = name.get();
                value(END_OF_PART).ifPresent(value -> parts.put(key, value));
            }
            if (!skip("}")) {
                position = text.length();
            }
            return new Parts(parts);
        }

        private boolean skip(String expected) {
            boolean isThere = text.startsWith(expected, position);
            position += isThere ? expected.length() : 0;
            return isThere;
        }

        private Optional<String> take(Pattern pattern) {
            Matcher found = pattern.matcher(text).region(position, text.length());
            if (!found.lookingAt()) {
                return Optional.empty();
            }
            position = found.end();
            return Optional.of(found.group(1));
        }

        private Optional<String> until(Pattern end) {
            int start = position;
            Matcher found = end.matcher(text);
            position = found.find(start) ? found.start() : text.length();
            return position < text.length() ? Optional.of(text.substring(start, position)) : Optional.empty();
        }
    }
}
