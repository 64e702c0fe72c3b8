package io.usher.it.history;

/**
 * A violated guarantee.
 *
 * @param rule the guarantee, in a few words; the same for every violation of it
 * @param story expected and found values, and the place, for the reader of a failed test
 */
public record Violation(String rule, String story) {

    @Override
    public String toString() {
        return rule + ": " + story;
    }
}
