package io.usher.node.siteconfig;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects what is wrong with the values of a section. Not thread-safe. */
public final class ConfigProblems {
    private final ConfigValues values;
    private final Map<String, String> byKey = new LinkedHashMap<>();

    private ConfigProblems(ConfigValues values) {
        this.values = values;
    }

    /** Validates the values of a section, and returns the first problem of each key. */
    public static Map<String, String> of(ConfigSection section, ConfigValues values) {
        ConfigProblems problems = new ConfigProblems(values);
        for (ConfigKey<?> key : section.keys()) {
            List<String> texts = values.texts().get(key.name());
            try {
                if (texts != null) {
                    key.parse(texts);
                }
            } catch (IllegalArgumentException e) {
                problems.add(key, String.valueOf(e.getMessage()));
            }
        }
        if (problems.byKey.isEmpty() && !values.isEmpty()) {
            section.check(values, problems);
        }
        return Collections.unmodifiableMap(problems.byKey);
    }

    /** Adds a problem, which is shown after the key or below its field. It must not quote a secret. */
    public void add(ConfigKey<?> key, String problem) {
        byKey.putIfAbsent(key.name(), problem);
    }

    /** Requires other keys if a key is set. */
    public void needs(ConfigKey<?> key, ConfigKey<?>... others) {
        for (ConfigKey<?> other : others) {
            if (values.isSet(key) && !values.isSet(other)) {
                add(other, "is required when " + key.name() + " is set");
            }
        }
    }
}
