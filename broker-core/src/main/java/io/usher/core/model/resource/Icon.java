package io.usher.core.model.resource;

import java.util.List;

/**
 * The icon of a resource.
 *
 * @param value the name of a built-in icon, or a PNG as a data URL
 */
public record Icon(String value) {

    /** Largest PNG in bytes: every broker keeps all of them in memory, and a page shows many. */
    public static final int MAX_BYTES = 16 << 10;

    private static final List<String> BUILT_IN = List.of(
            "desktop",
            "application",
            "terminal",
            "document",
            "spreadsheet",
            "presentation",
            "browser",
            "mail",
            "files",
            "picture",
            "code",
            "database");

    private static final String DATA_URL = PngDataUrl.PREFIX;

    public Icon {
        if (value.startsWith(DATA_URL)) {
            PngDataUrl.require(value, MAX_BYTES, "96 by 96");
        } else if (!BUILT_IN.contains(value)) {
            throw new IllegalArgumentException(
                    "must be one of " + String.join(", ", BUILT_IN) + ", or " + DATA_URL + " followed by a PNG image");
        }
    }

    /** A text as people can read it: a PNG by its size, anything else unchanged. */
    public static String readable(String text) {
        return text.startsWith(DATA_URL) && text.length() > DATA_URL.length()
                ? "(PNG of " + (text.replace("=", "").length() - DATA_URL.length()) * 3 / 4 + " bytes)"
                : text;
    }

    @Override
    public String toString() {
        return value;
    }
}
