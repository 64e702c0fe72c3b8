package io.usher.core.model.power;

import io.usher.core.model.Identifier;

/**
 * The machine that runs a host, as {@code DRIVER:ID}. Drivers are defined in the configuration files of brokers.
 *
 * @param value at most 200 characters: ASCII letters, digits and {@code ._-:}. Both parts start with a letter or a
 *     digit, so that no program takes them for an option, and no shell for anything but a word
 */
public record Machine(String value) {

    private static final int MAX_LENGTH = 200;

    public Machine {
        Identifier.requireText("machine", value, MAX_LENGTH);
        int colon = value.indexOf(':');
        if (colon < 1 || !isWord(value.substring(0, colon)) || !isWord(value.substring(colon + 1))) {
            throw new IllegalArgumentException(
                    "a machine must look like DRIVER:ID, each starting with a letter or digit"
                            + " and holding only those and '.', '_', '-' or ':', found '" + value + "'");
        }
    }

    private static boolean isWord(String text) {
        return !text.isEmpty()
                && isLetterOrDigit(text.charAt(0))
                && text.chars().allMatch(letter -> isLetterOrDigit(letter) || "._-:".indexOf(letter) >= 0);
    }

    private static boolean isLetterOrDigit(int letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || (letter >= '0' && letter <= '9');
    }

    public String driver() {
        return value.substring(0, value.indexOf(':'));
    }

    /** The name by which its driver knows it. */
    public String id() {
        return value.substring(value.indexOf(':') + 1);
    }

    @Override
    public String toString() {
        return value;
    }
}
