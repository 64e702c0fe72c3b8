package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a story in a JVM that resolves names from a file of the test. A JVM chooses its resolver only as it starts. */
public final class OwnHostsFile {

    private static final String PROPERTY = "jdk.net.hosts.file";

    private OwnHostsFile() {}

    /** Fails unless the main method of the story returns. Its argument is the folder. */
    public static void run(Class<?> story, Path folder) throws IOException, InterruptedException {
        Path output = folder.resolve("story.log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-D" + PROPERTY + "=" + Files.createFile(folder.resolve("hosts")),
                        "-cp",
                        System.getProperty("java.class.path"),
                        story.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean hasEnded = process.waitFor(3, TimeUnit.MINUTES);
            assertThat(hasEnded && process.exitValue() == 0)
                    .as("%s", Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Within a story: replaces the lines of its hosts file. */
    public static void write(String... lines) throws IOException {
        Path file = Path.of(System.getProperty(PROPERTY));
        Files.move(Files.write(file.resolveSibling("hosts.new"), List.of(lines)), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
