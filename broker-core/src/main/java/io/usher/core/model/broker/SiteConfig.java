package io.usher.core.model.broker;

import io.usher.core.model.LogPosition;
import io.usher.core.model.Range;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration that all machines of the site follow.
 *
 * @param entries in order of key
 * @param changed position of the latest change; serves as the etag
 */
public record SiteConfig(List<ConfigEntry> entries, LogPosition changed) {
    private static final int MAX_KEYS = 256;

    /** The whole configuration fits into one log entry. */
    private static final int MAX_CHARACTERS = 256 << 10;

    public static final SiteConfig NONE = new SiteConfig(List.of(), LogPosition.NONE);

    public SiteConfig {
        entries = requireValid(entries);
    }

    /** Returns a copy of entries that are in order and within the limits, and throws for any others. */
    public static List<ConfigEntry> requireValid(List<ConfigEntry> entries) {
        Range.require("number of keys", entries.size(), 0, MAX_KEYS);
        Range.require("number of characters in all values", characters(entries), 0, MAX_CHARACTERS);
        for (int i = 1; i < entries.size(); i++) {
            if (entries.get(i - 1).key().compareTo(entries.get(i).key()) >= 0) {
                throw new IllegalArgumentException("keys must be unique and in order");
            }
        }
        return List.copyOf(entries);
    }

    /** The configuration with as many values of a further key as there is room for. */
    public SiteConfig withFirstOf(String key, List<String> values, LogPosition position) {
        List<ConfigEntry> all = new ArrayList<>(entries);
        all.removeIf(entry -> entry.key().equals(key));
        long room = MAX_CHARACTERS - characters(all);
        List<String> fitting = new ArrayList<>();
        for (String value : values) {
            if (fitting.size() < ConfigEntry.MAX_ITEMS && value.length() <= room) {
                fitting.add(value);
                room -= value.length();
            }
        }
        if (!fitting.isEmpty() && all.size() < MAX_KEYS) {
            all.add(new ConfigEntry(key, fitting, ""));
        }
        all.sort(Comparator.comparing(ConfigEntry::key));
        return new SiteConfig(all, position);
    }

    private static long characters(List<ConfigEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.values().stream())
                .mapToLong(String::length)
                .sum();
    }

    /** The entry of a key that is set. */
    public Optional<ConfigEntry> find(String key) {
        return entries.stream().filter(entry -> entry.key().equals(key)).findFirst();
    }

    /** The stored values of a key; empty if it is not set. */
    public List<String> values(String key) {
        return find(key).map(ConfigEntry::values).orElse(List.of());
    }

    /** The keys whose entries differ in another configuration, in order. */
    public List<String> differences(SiteConfig other) {
        return Stream.concat(entries.stream(), other.entries.stream())
                .map(ConfigEntry::key)
                .sorted()
                .distinct()
                .filter(key -> !find(key).equals(other.find(key)))
                .toList();
    }

    /** The ids of the site keys that seal its secrets, in order. */
    public List<String> sealingKeys() {
        return entries.stream()
                .filter(ConfigEntry::isSecret)
                .map(ConfigEntry::sealedWith)
                .sorted()
                .distinct()
                .toList();
    }
}
