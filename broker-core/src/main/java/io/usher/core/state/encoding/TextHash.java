package io.usher.core.state.encoding;

/**
 * The hash of a text for tables that are looked up by text alone. Always the same for the same text, though nothing
 * visible depends on it.
 */
public final class TextHash {

    private TextHash() {}

    public static int of(String text) {
        int hash = 0;
        for (int i = 0; i < text.length(); i++) {
            hash = 31 * hash + text.charAt(i);
        }
        return hash ^ (hash >>> Short.SIZE);
    }
}
