package io.usher.it.browser;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.cluster.OsProcess;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the Node scripts of {@code src/test/browser}, which drive Chromium. */
public final class BrowserScript {

    private static final Path FOLDER =
            Path.of(System.getProperty("usher.source"), "integration-tests", "src", "test", "browser");

    private static final Duration LIMIT = Duration.ofMinutes(15);

    private BrowserScript() {}

    /** Skips the test on a machine that lacks a tool. A test calls it before it starts any server. */
    public static void assumeTools() {
        for (String tool : List.of("chromium", "node", "npm")) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(File.pathSeparator))
                            .anyMatch(place -> Files.isExecutable(Path.of(place, tool))),
                    "tests in a browser need " + tool + "; scripts/test --full installs it");
        }
    }

    /**
     * Runs a script to its end and returns its output.
     *
     * @param logs folder that gets the output as a file
     * @param script file name, such as {@code console.mjs}
     * @throws AssertionError with the output, if the script fails or does not end in time
     */
    public static String run(Path logs, String script, String... arguments) throws IOException {
        assumeTools();
        installPackages(logs);
        return output(command(List.of(), script, arguments), Files.createTempFile(logs, script, ".log"));
    }

    /**
     * The command line of a script, for a test that starts it by itself; {@link #installPackages} comes first.
     *
     * @param prefix stands before {@code node}, such as {@code ip netns exec NAME}
     */
    public static List<String> command(List<String> prefix, String script, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("node", FOLDER.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Installs what the lock file names, unless that is there. Tests in other JVMs wait for it. */
    public static synchronized void installPackages(Path logs) throws IOException {
        Path wanted = FOLDER.resolve("package-lock.json");
        Path installed = FOLDER.resolve("node_modules/.checked-lock");
        Path turn = Path.of(System.getProperty("usher.source"), "integration-tests", "target", "npm.lock");
        try (FileChannel channel = FileChannel.open(turn, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var _ = channel.lock();
            if (!Files.exists(installed) || Files.mismatch(wanted, installed) >= 0) {
                output(
                        List.of("npm", "ci", "--ignore-scripts", "--fetch-timeout=60000", "--prefix", "" + FOLDER),
                        logs.resolve("npm.log"));
                Files.copy(wanted, installed, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static String output(List<String> command, Path log) throws IOException {
        OsProcess process = OsProcess.start(command.get(0), command, log);
        int status;
        try {
            status = process.awaitEnd(LIMIT);
        } catch (IllegalStateException late) {
            // Chromium ends when the pipe to its script closes.
            process.kill();
            throw new AssertionError(command + " did not end:\n" + Files.readString(log), late);
        }
        if (status != 0) {
            throw new AssertionError(command + " ended with status " + status + ":\n" + Files.readString(log));
        }
        return Files.readString(log);
    }
}
