package io.usher.node.agent.session;

import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Reads {@code sesman.ini}, the configuration of xrdp's session manager. */
public final class SesmanFile {
    /** Where the session manager looks by default. */
    public static final Path DEFAULT = Path.of("/etc/xrdp/sesman.ini");

    private static final long MAX_BYTES = 1 << 20;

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
        return XrdpSettings.parse(text).section(name);
    }
}
