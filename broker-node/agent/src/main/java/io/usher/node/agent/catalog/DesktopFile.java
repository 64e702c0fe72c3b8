package io.usher.node.agent.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The main group of a .desktop file, as the Desktop Entry Specification defines it. */
record DesktopFile(Path path, Map<String, String> values) {
    /** Files with all their translations have up to about 50 KiB. */
    private static final int MAX_BYTES = 256 << 10;

    static DesktopFile read(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the file is larger than " + MAX_BYTES + " bytes");
            }
            // Lenient, since old files have translations in other encodings.
            return parse(path, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    static DesktopFile parse(Path path, String text) {
        Map<String, String> values = new HashMap<>();
        boolean isMainGroup = false;
        for (String line : text.replace("\uFEFF", "").lines().map(String::strip).toList()) {
            int equals = line.indexOf('=');
            if (line.startsWith("[")) {
                isMainGroup = line.equals("[Desktop Entry]");
            } else if (isMainGroup && equals > 0 && !line.startsWith("#")) {
                values.put(
                        line.substring(0, equals).strip(),
                        line.substring(equals + 1).strip());
            }
        }
        return new DesktopFile(path, values);
    }

    /** Returns the untranslated value of a key with its escape sequences replaced; empty if the key is missing. */
    String text(String key) {
        String value = values.getOrDefault(key, "");
        if (value.indexOf('\uFFFD') >= 0) {
            throw new IllegalArgumentException(key + " is not UTF-8");
        }
        StringBuilder text = new StringBuilder();
        int next = 0;
        while (next < value.length()) {
            char c = value.charAt(next++);
            int escape = c == '\\' && next < value.length() ? "sntr\\".indexOf(value.charAt(next)) : -1;
            if (escape >= 0) {
                next++;
            }
            text.append(escape >= 0 ? " \n\t\r\\".charAt(escape) : c);
        }
        return text.toString();
    }

    /** Files from before version 1.0 of the specification write 1 for true. */
    boolean flag(String key) {
        return text(key).equalsIgnoreCase("true") || text(key).equals("1");
    }
}
