package io.usher.node.telemetry;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of this build, and the commit that it was built from. */
public final class BuildVersion {

    private static final String RESOURCE = "/io/usher/node/telemetry/version.properties";

    /** Read once, because an upgrade may replace the file while this process runs. */
    private static final String COMMIT = readCommit();

    private BuildVersion() {}

    /** Returns the abbreviated commit; empty for a build without Git, and outside an installation. */
    public static String commit() {
        return COMMIT;
    }

    /** Appends a commit, if known, as the build metadata of a semantic version: 1.0.0+6f825482. */
    public static String withCommit(String version, String commit) {
        return commit.isEmpty() ? version : version + "+" + commit;
    }

    /** Whether a version is of a release or a later one, by its first two numbers; false for any other text. */
    public static boolean isAtLeast(String version, String release) {
        return Arrays.compare(numbers(version), numbers(release)) >= 0;
    }

    private static int[] numbers(String version) {
        Matcher found = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})").matcher(version);
        return found.lookingAt()
                ? new int[] {Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))}
                : new int[0];
    }

    /** Returns the version, such as 1.0.0. */
    public static String text() {
        try (InputStream resource = BuildVersion.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IOException("expected " + RESOURCE + " among the classes, found none; build again");
            }
            Properties properties = new Properties();
            properties.load(resource);
            return properties.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file is beside the jars: inside one, each commit would make Maven recompile all that depends on it. */
    private static String readCommit() {
        URL jar = BuildVersion.class.getProtectionDomain().getCodeSource().getLocation();
        Path file = Path.of(URI.create(jar.toString())).resolveSibling("commit");
        try {
            return Files.isReadable(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
