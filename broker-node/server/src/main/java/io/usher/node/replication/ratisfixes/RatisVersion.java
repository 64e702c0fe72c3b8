package io.usher.node.replication.ratisfixes;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Properties;

/**
 * Keeps a broker from running on another Ratis than the one that its workarounds were checked against. This package and
 * {@code org.apache.ratis.server} rely on Ratis internals, which can change without any error at link time.
 */
public final class RatisVersion {

    /** Change it only after checking every class of these packages against the source of the new version. */
    static final String SUPPORTED = "3.3.1";

    private static final List<String> ARTIFACTS =
            List.of("ratis-common", "ratis-server-api", "ratis-server", "ratis-grpc");

    private RatisVersion() {}

    /**
     * Checks the Ratis jars on the class path.
     *
     * @throws IOException when one has another version, or does not state it; says what to do
     */
    public static void requireSupported() throws IOException {
        requireSupported(RatisVersion.class.getClassLoader());
    }

    static void requireSupported(ClassLoader loader) throws IOException {
        for (String artifact : ARTIFACTS) {
            String found = versionOf(artifact, loader);
            if (!found.equals(SUPPORTED)) {
                throw new IOException("this broker requires Apache Ratis " + SUPPORTED + ", but the version of "
                        + artifact + " is " + found + "; its workarounds for Ratis defects are not checked against"
                        + " other versions, so restore the jars that came with Usher");
            }
        }
    }

    private static String versionOf(String artifact, ClassLoader loader) throws IOException {
        Properties pom = new Properties();
        try (InputStream in =
                loader.getResourceAsStream("META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties")) {
            if (in != null) {
                pom.load(in);
            }
        }
        return pom.getProperty("version", "unknown");
    }
}
