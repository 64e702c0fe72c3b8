package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.process.ProgramRunner.End;
import io.usher.node.process.ProgramRunner.Mode;
import io.usher.node.process.ProgramRunner.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supervised programs, such as the drivers that stop machines. */
class ProgramRunnerTest {
    private static final ProgramRunner RUNNER = new ProgramRunner(Duration.ofMinutes(1), 100, Mode.SUPERVISED);

    /** Leaves a process that is no longer a descendant. */
    private static final String ORPHAN = "(sleep 600 & echo $! >orphan.new; mv orphan.new orphan); ";

    /** Signals only its direct child, as that of uutils does. The time is over when the test says so. */
    private static final String TIMEOUT = """
            #!/bin/sh
            shift
            "$@" &
            until [ -e over ]; do sleep 0.02; done
            kill -TERM $!
            wait
            """;

    @TempDir
    private Path folder;

    /** Stands for a broker. */
    public static void main(String[] arguments) throws Exception {
        RUNNER.run(new ProcessBuilder("sh", "-c", ORPHAN + "sleep 600"), "").close();
    }

    @AfterEach
    void endTheOrphan() throws IOException {
        if (Files.exists(folder.resolve("orphan"))) {
            orphan().ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    private Optional<ProcessHandle> orphan() throws IOException {
        // A process that has ended, but is not reaped yet, has no command.
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(folder.resolve("orphan")).strip()))
                .filter(process -> process.info().command().isPresent());
    }

    private Result run(String script, String input) throws Exception {
        return RUNNER.run(new ProcessBuilder("sh", "-c", script).directory(folder.toFile()), input);
    }

    @Test
    void passesInputOutputAndStatusAndLeavesWhatAProgramStarted() throws Exception {
        try (Result result = run(ORPHAN + "cat; echo wrong >&2; exit 124", "token")) {
            assertThat(result).returns(End.EXITED, Result::end).returns(124, Result::status);
            assertThat(result.output().text(100)).isEqualTo("token");
            assertThat(result.errors().text(100)).isEqualTo("wrong\n");
        }
        assertThat(orphan()).isPresent();
    }

    @Test
    void endsTheWholeGroupAtALimit() throws Exception {
        try (Result result = run(ORPHAN + "head -c 101 /dev/zero; sleep 600", "")) {
            assertThat(result.end()).isEqualTo(End.TOO_MUCH_OUTPUT);
        }

        await().until(() -> orphan().isEmpty());
    }

    @Test
    void endsTheWholeGroupAfterThisProcessWasKilledThoughTimeoutSignalsOnlyItsChild() throws Exception {
        Path timeout = Files.writeString(folder.resolve("timeout"), TIMEOUT);
        Files.setPosixFilePermissions(timeout, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder java = new ProcessBuilder(List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ProgramRunnerTest.class.getName()))
                .directory(folder.toFile());
        java.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        Process broker = java.start();
        try {
            await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(folder.resolve("orphan")));
            broker.destroyForcibly().waitFor();
            assertThat(orphan()).isPresent();
        } finally {
            broker.destroyForcibly();
            Files.createFile(folder.resolve("over"));
        }

        await().until(() -> orphan().isEmpty());
    }
}
