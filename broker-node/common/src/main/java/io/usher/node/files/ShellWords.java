package io.usher.node.files;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits text into words by the quoting rules of a POSIX shell. Expands nothing, and knows no operators. */
public final class ShellWords {
    private static final Pattern PART = Pattern.compile(
            "(?<space>\\s++)|'(?<single>[^']*+)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\""
                    + "|\\\\(?<escaped>.)|[^\\s'\"\\\\]++",
            Pattern.DOTALL);
    private static final Pattern ESCAPE_IN_QUOTES = Pattern.compile("\\\\([\"`$\\\\])");

    private ShellWords() {}

    /**
     * Returns the words without their quotes.
     *
     * @throws IllegalArgumentException if a quote is not closed
     */
    public static List<String> split(String text) {
        List<String> words = new ArrayList<>();
        Matcher part = PART.matcher(text);
        boolean isInWord = false;
        for (int at = 0; at < text.length(); at = part.end()) {
            if (!part.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException("a quote or an escape sequence is not closed");
            }
            boolean isSpace = part.group("space") != null;
            if (!isSpace) {
                words.add((isInWord ? words.remove(words.size() - 1) : "") + unquoted(part));
            }
            isInWord = !isSpace;
        }
        return words;
    }

    private static String unquoted(Matcher part) {
        if (part.group("double") != null) {
            return ESCAPE_IN_QUOTES.matcher(part.group("double")).replaceAll("$1");
        }
        if (part.group("single") != null) {
            return part.group("single");
        }
        return part.group("escaped") != null ? part.group("escaped") : part.group();
    }

    /** Returns a word as a shell takes it literally. */
    public static String quoted(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
