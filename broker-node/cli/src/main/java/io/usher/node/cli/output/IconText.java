package io.usher.node.cli.output;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/** The icon of a resource as the API has it: the name of a built-in one, or a PNG as a data URL. */
public final class IconText {

    private static final String DATA_URL = "data:image/png;base64,";
    private static final Pattern BASE64 =
            Pattern.compile("(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}(?:==)?+|[A-Za-z0-9+/]{3}=?+)?");

    // The first and the last bytes of every PNG: its signature, and the chunk IEND with its checksum.
    private static final String START = "\u0089PNG";
    private static final String END = "IEND\u00aeB`\u0082";

    private IconText() {}

    /** The data URL of a PNG. */
    public static String of(byte... png) {
        return DATA_URL + Base64.getEncoder().encodeToString(png);
    }

    /** Whether a value is neither a name nor a data URL. */
    public static boolean isFileName(String value) {
        return !value.startsWith("data:") && (value.contains(".") || value.contains("/"));
    }

    /** Whether it is a PNG whose end is missing. Brokers check only the beginning. */
    public static boolean isTruncated(String icon) {
        String bytes = bytes(icon);
        return bytes.startsWith(START) && !bytes.contains(END);
    }

    /** A PNG by its size, any other text unchanged. */
    public static String readable(String text) {
        int size = bytes(text).length();
        return size == 0 ? text : "(PNG of " + size + " bytes)";
    }

    /** One character for each byte of a data URL; empty for any other text. */
    private static String bytes(String text) {
        String encoded = text.startsWith(DATA_URL) ? text.substring(DATA_URL.length()) : "";
        return BASE64.matcher(encoded).matches()
                ? new String(Base64.getDecoder().decode(encoded), StandardCharsets.ISO_8859_1)
                : "";
    }
}
