package io.usher.node.web;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the console makes of a broker's answers. The cases stand in {@code src/test/console}. */
class ConsoleAnswersTest {

    @TempDir
    private Path folder;

    @Test
    void areReadAsTheyAreMeant() throws Exception {
        ConsoleFiles.runBeside("cases.js", folder);
    }
}
