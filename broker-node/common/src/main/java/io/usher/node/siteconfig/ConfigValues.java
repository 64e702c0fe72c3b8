package io.usher.node.siteconfig;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Values of the site's configuration, with secrets in clear. Immutable.
 *
 * @param texts the value, or the items of a list, of each key that is set
 */
public record ConfigValues(Map<String, List<String>> texts) {
    /** The size of the largest value. It fits into one request with the other keys of its section. */
    public static final int MAX_BYTES = 48 << 10;

    public static final ConfigValues NONE = new ConfigValues(Map.of());

    public ConfigValues {
        texts = ImmutableSortedMap.copyOf(
                Maps.transformValues(Maps.filterValues(texts, items -> !items.isEmpty()), List::copyOf));
    }

    /** The same with another value of a key; without one, the key is unset. */
    public ConfigValues with(ConfigKey<?> key, String... values) {
        Map<String, List<String>> changed = new TreeMap<>(texts);
        changed.put(key.name(), List.of(values));
        return new ConfigValues(changed);
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    public boolean isSet(ConfigKey<?> key) {
        return texts.containsKey(key.name());
    }

    /**
     * The value of a key, or else its default.
     *
     * @throws IllegalArgumentException for a value that only a later version accepts
     */
    public <T> Optional<T> find(ConfigKey<T> key) {
        return Optional.ofNullable(texts.get(key.name())).map(key::parse).or(key.option()::defaultValue);
    }

    /** The value of a key that has a default, or that its section requires. */
    public <T> T get(ConfigKey<T> key) {
        return find(key).orElseThrow(() -> new IllegalArgumentException(key.name() + " is not set"));
    }

    /** Names only the keys, so that no secret reaches a log. */
    @Override
    public String toString() {
        return texts.keySet().toString();
    }
}
