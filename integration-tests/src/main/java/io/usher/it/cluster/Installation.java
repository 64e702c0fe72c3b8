package io.usher.it.cluster;

import com.google.common.collect.Lists;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An installation of Usher, as the build creates it.
 *
 * @param home the folder with bin and lib
 * @param java the JVM that runs it
 */
public record Installation(Path home, Path java) {

    /** System property with the folder; the integration tests get it from the build. */
    public static final String HOME = "usher.home";

    public Installation {
        if (!Files.isRegularFile(jar(home))) {
            throw new IllegalStateException("expected an installation in " + home + ", found no " + jar(home)
                    + "; build one with scripts/build");
        }
    }

    /** Returns the installation that the system property names, run by the JVM of this process. */
    public static Installation ofThisBuild() {
        String home = System.getProperty(HOME);
        if (home == null) {
            throw new IllegalStateException(
                    "expected the folder of the installation in the system property " + HOME + ", found nothing");
        }
        return new Installation(
                Path.of(home).toAbsolutePath().normalize(), Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    /** The file of options that {@code usher server} gives to its JVM. */
    public Path serverOptions() {
        return home.resolve("lib").resolve("server.options");
    }

    /** Returns the command line that runs {@code bin/usher}, which chooses the shipped JVM options. */
    public List<String> launcher(String... arguments) {
        return Lists.asList(home.resolve("bin/usher").toString(), arguments);
    }

    /** Returns the command line that runs {@code usher} with these arguments, without a shell in between. */
    public List<String> command(List<String> jvmOptions, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java.toString());
        command.addAll(classArchive());
        command.addAll(nativeCode());
        command.addAll(jvmOptions);
        command.add("-jar");
        command.add(jar(home).toString());
        command.addAll(arguments);
        return command;
    }

    /** As {@code bin/usher} does it; a JVM that cannot use the archive ignores it. */
    private List<String> classArchive() {
        Path archive = home.resolve("lib").resolve("usher.jsa");
        return Files.isRegularFile(archive)
                ? List.of(
                        "-Xshare:auto",
                        "-XX:SharedArchiveFile=" + archive,
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:ArchiveRelocationMode=0",
                        "-Xlog:cds*=off",
                        "-Xlog:class+path=off")
                : List.of();
    }

    /** As {@code bin/usher} does it for brokers. */
    private List<String> nativeCode() {
        return List.of(
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.library.path=" + home.resolve("lib/native/META-INF/native"));
    }

    private static Path jar(Path home) {
        return home.resolve("lib").resolve("usher-broker-node.jar");
    }
}
