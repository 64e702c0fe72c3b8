package io.usher.node.gateway.portal;

import io.usher.node.web.NodeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the tests of the portal's scripts that need no browser. */
class PageScriptsTest {
    /** With the RemoteFX decoder, which the build adds. */
    private static final Path PAGES = Path.of("target/classes/io/usher/node/gateway/portal/pages");

    static Stream<Path> tests() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/pages"))) {
            return files.filter(file -> file.toString().endsWith(".test.js")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("tests")
    void passes(Path test, @TempDir Path folder) throws Exception {
        NodeScript.runBeside(PAGES, test, folder);
    }
}
