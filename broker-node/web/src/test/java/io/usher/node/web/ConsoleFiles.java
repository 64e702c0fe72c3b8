package io.usher.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The files of the console as they lie in the build. */
public final class ConsoleFiles {

    private ConsoleFiles() {}

    /** Names of all files, in order. */
    public static List<String> names() {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Names of the scripts. */
    public static Stream<String> scripts() {
        return names().stream().filter(name -> name.endsWith(".js"));
    }

    public static String text(String name) {
        try {
            return Files.readString(folder().resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a script of {@code src/test/console} in a folder beside those of the console; skips without Node. */
    public static void runBeside(String test, Path folder) throws IOException, InterruptedException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(place -> Files.isExecutable(Path.of(place, "node"))),
                "the scripts of the console are tried out by Node");
        for (String script : scripts().toList()) {
            Files.writeString(folder.resolve(script), text(script));
        }
        Files.copy(SourceTree.resolve("broker-node/web/src/test/console").resolve(test), folder.resolve(test));
        // Without it Node takes the scripts for something else than modules.
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        Path output = folder.resolve("output.txt");

        Process node = new ProcessBuilder("node", test)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(node.exitValue()).as(Files.readString(output)).isZero();
    }

    private static Path folder() {
        return SourceTree.resolve("broker-node/web/src/main/resources/io/usher/node/web/console");
    }
}
