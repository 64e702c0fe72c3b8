package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code sesman.ini}, the configuration of xrdp's session manager. */
public final class SesmanFile {
    /** Where the session manager looks by default. */
    public static final Path DEFAULT = Path.of("/etc/xrdp/sesman.ini");

    private static final long MAX_BYTES = 1 << 20;
    private static final Pattern SECTION = Pattern.compile("\\[(.*)]");

    private SesmanFile() {}

    /** Returns the text of the file. */
    public static String read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("expected at most " + MAX_BYTES + " bytes, found " + Files.size(file));
        }
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /** Returns the settings of a section, by key in lower case. The last one of a key counts, as for xrdp. */
    public static Map<String, String> section(String text, String name) {
        Map<String, String> settings = new TreeMap<>();
        boolean isWithin = false;
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher section = SECTION.matcher(line);
            int equals = line.indexOf('=');
            if (section.matches()) {
                isWithin = section.group(1).equalsIgnoreCase(name);
            } else if (isWithin && equals > 0 && !line.startsWith(";") && !line.startsWith("#")) {
                String key = line.substring(0, equals).strip().toLowerCase(Locale.ROOT);
                settings.put(key, line.substring(equals + 1).strip());
            }
        }
        return settings;
    }
}
