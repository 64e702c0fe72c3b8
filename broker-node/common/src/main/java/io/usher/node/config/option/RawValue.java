package io.usher.node.config.option;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A value as it was written, with the source location of each of its parts. */
public sealed interface RawValue {

    /** Maximum number of characters of a value that an error message quotes. */
    int MAX_SHOWN = 60;

    /** Invisible characters, and blanks other than the ordinary space. */
    Pattern HIDDEN = Pattern.compile("[\\p{Cf}\\p{Cc}\\p{Z}&&[^ ]]");

    ValueOrigin place();

    /**
     * A single text.
     *
     * @param isQuoted whether it stands in quotes
     */
    record Scalar(ValueOrigin place, String text, boolean isQuoted) implements RawValue {
        /** A text without quotes. */
        public Scalar(ValueOrigin place, String text) {
            this(place, text, false);
        }
    }

    /** A list. */
    record Items(ValueOrigin place, List<RawValue> items) implements RawValue {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** Keys with values; the keys in the order in which they were written. */
    record Entries(ValueOrigin place, Map<String, RawValue> entries) implements RawValue {}

    /** What it is, for complaints. */
    default String found() {
        if (this instanceof Scalar scalar) {
            String text = scalar.text();
            if (text.isEmpty()) {
                return "nothing";
            }
            // A file that is not a configuration may be read as one long text.
            return "'" + visible(text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…") + "'";
        }
        return this instanceof Items ? "a list" : "keys with values";
    }

    /** Texts copied from web pages and word processors may contain invisible marks and unusual blanks. */
    static String visible(String text) {
        return HIDDEN.matcher(text)
                .replaceAll(found -> String.format("<U+%04X>", found.group().codePointAt(0)));
    }
}
