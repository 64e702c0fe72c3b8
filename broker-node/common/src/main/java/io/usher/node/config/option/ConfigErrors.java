package io.usher.node.config.option;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects all errors of a configuration, so that they can be reported together. Not thread-safe. */
public final class ConfigErrors {
    private final List<String> texts = new ArrayList<>();
    private final Set<String> misplaced = new HashSet<>();
    private boolean isUnreadable;

    /**
     * Adds a complaint about a value.
     *
     * @param key the option, or the part of it
     */
    public void add(ValueOrigin place, String key, String expected, String found) {
        add(place, key + ": expected " + expected + ", found " + found);
    }

    /** Adds a complaint about a missing option, unless an earlier complaint says why it is not found. */
    public void missing(String key, String toDo) {
        boolean isExplained =
                isUnreadable || misplaced.stream().anyMatch(other -> key.equals(other) || key.startsWith(other + "."));
        if (!isExplained) {
            texts.add(key + ": is missing; " + toDo);
        }
    }

    /** Adds an error about a file that could not be read; its options are then not reported as missing. */
    void unreadable(ValueOrigin place, String text) {
        isUnreadable = true;
        add(place, text);
    }

    /** Whether a file could not be read, so that its options cannot be judged together. */
    public boolean isUnreadable() {
        return isUnreadable;
    }

    /** Notes that an option or a section was given, but in a way that has a complaint already. */
    void misplaced(String key) {
        misplaced.add(key);
    }

    /** Adds an error whose text already includes its location. What a file contains must not control a terminal. */
    public void add(String text) {
        texts.add(RawValue.visible(text));
    }

    /** Adds an error with a custom text. */
    public void add(ValueOrigin place, String text) {
        add(place.text() + ": " + text);
    }

    /**
     * Adds the complaints about one of several files.
     *
     * @param file its name, put before those that do not say it; empty for no name
     */
    public void addAll(ConfigErrors others, String file) {
        others.texts.stream()
                .map(text -> file.isEmpty() || text.startsWith(file + ":") ? text : file + ": " + text)
                .forEach(texts::add);
    }

    /** All of them, each with its place. */
    public List<String> texts() {
        return List.copyOf(texts);
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    /**
     * Ends the reading of a configuration.
     *
     * @param command whose configuration it is, as {@link Configuration#command()}
     * @throws ConfigurationException if there was any complaint
     */
    public void throwIfAny(String command) {
        if (!texts.isEmpty()) {
            throw new ConfigurationException(command, texts);
        }
    }
}
