package io.usher.node.config.option;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the options in the nested keys of a file, and refuses unknown keys. */
final class KeyTree {
    private final Set<String> keys = new TreeSet<>();
    private final Set<String> sections = new TreeSet<>();
    private final ConfigErrors complaints;

    KeyTree(List<Option<?>> options, ConfigErrors complaints) {
        this.complaints = complaints;
        for (Option<?> option : options) {
            keys.add(option.key());
            for (int dot = option.key().indexOf('.');
                    dot >= 0;
                    dot = option.key().indexOf('.', dot + 1)) {
                sections.add(option.key().substring(0, dot));
            }
        }
    }

    /** Returns the values of all documents of a file by key. */
    Map<String, RawValue> flatten(List<RawValue> documents) {
        Map<String, RawValue> values = new HashMap<>();
        for (RawValue root : documents) {
            if (root instanceof RawValue.Entries entries) {
                flatten("", entries, values);
            } else {
                complaints.add(root.place(), "expected options as keys with values, found " + root.found());
            }
        }
        return values;
    }

    private void flatten(String prefix, RawValue.Entries entries, Map<String, RawValue> values) {
        entries.entries().forEach((name, value) -> {
            String key = prefix + name;
            if (keys.contains(key)) {
                RawValue earlier = values.putIfAbsent(key, value);
                if (earlier != null) {
                    complaints.add(
                            value.place(),
                            key + ": is already given at " + earlier.place().text() + "; remove one");
                }
            } else if (!sections.contains(key)) {
                complaints.add(value.place(), key + ": unknown option" + suggestion(key));
            } else if (value instanceof RawValue.Entries nested) {
                flatten(key + ".", nested, values);
            } else if (!isEmpty(value)) {
                complaints.misplaced(key);
                complaints.add(value.place(), key, "nested options, such as " + firstBelow(key), value.found());
            }
        });
    }

    /** A section of which every option is commented out. */
    private static boolean isEmpty(RawValue value) {
        return value instanceof RawValue.Scalar scalar && scalar.text().isEmpty();
    }

    private String suggestion(String key) {
        Set<String> all = new TreeSet<>(keys);
        all.addAll(sections);
        Optional<String> closest = SpellingSuggestions.closest(key, all);
        closest.ifPresent(complaints::misplaced);
        return closest.map(meant -> "; did you mean " + meant + "?")
                .orElse("; remove it, or see 'usher config sample' for all options");
    }

    private String firstBelow(String section) {
        return keys.stream()
                .filter(key -> key.startsWith(section + "."))
                .findFirst()
                .orElse(section);
    }
}
