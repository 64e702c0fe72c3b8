package io.usher.node.gateway.portal;

import io.usher.node.web.NodeScript;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of the portal's scripts that need no browser. */
class PageScriptsTest {
    private static final Path PAGES = Path.of("src/main/resources/io/usher/node/gateway/portal/pages");

    @ParameterizedTest
    @ValueSource(strings = {"host-stream.test.js", "crash.test.js", "liveness.test.js", "logon.test.js"})
    void passes(String test, @TempDir Path folder) throws Exception {
        NodeScript.runBeside(PAGES, Path.of("src/test/pages", test), folder);
    }
}
