package io.usher.node.web;

import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        NodeScript.runBeside(folder(), SourceTree.resolve("broker-node/web/src/test/console/" + test), folder);
    }

    private static Path folder() {
        return SourceTree.resolve("broker-node/web/src/main/resources/io/usher/node/web/console");
    }
}
