package io.usher.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Tests scripts of web pages with Node. */
public final class NodeScript {

    private NodeScript() {}

    /** Copies a test and the scripts in {@code sources} into a folder, and runs it there; skips without Node. */
    public static void runBeside(Path sources, Path test, Path folder) throws IOException, InterruptedException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(place -> Files.isExecutable(Path.of(place, "node"))),
                "tests of scripts need Node");
        try (var scripts = Files.newDirectoryStream(sources, "*.js")) {
            for (Path script : scripts) {
                Files.copy(script, folder.resolve(script.getFileName()));
            }
        }
        Path copy = Files.copy(test, folder.resolve(test.getFileName()));
        // Without it Node takes the scripts for something else than modules.
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        Path output = folder.resolve("output.txt");

        Process node = new ProcessBuilder("node", copy.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(node.exitValue()).as(Files.readString(output)).isZero();
    }
}
