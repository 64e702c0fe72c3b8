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

    /** Copies the scripts in {@code sources} and beside a test into a folder, and runs it; skips without Node. */
    public static void runBeside(Path sources, Path test, Path folder) throws IOException, InterruptedException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(place -> Files.isExecutable(Path.of(place, "node"))),
                "tests of scripts need Node");
        copyScripts(sources, folder);
        copyScripts(test.resolveSibling("."), folder);
        Path copy = folder.resolve(test.getFileName());
        // Without it Node takes the scripts for something else than modules.
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        Path output = folder.resolve("output.txt");

        ProcessBuilder command = new ProcessBuilder("node", copy.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("SEED", Long.toString(Long.getLong("usher.test.seed", 1) % Integer.MAX_VALUE));
        Process node = command.start();

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(node.exitValue()).as(Files.readString(output)).isZero();
    }

    private static void copyScripts(Path from, Path to) throws IOException {
        try (Stream<Path> files =
                Files.find(from, 2, (file, kind) -> file.toString().matches(".*\\.(js|wasm)"))) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
