package io.usher.node.agent.session;

import io.usher.node.agent.session.SessionSourceException.Kind;
import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import io.usher.node.process.ProgramErrors;
import io.usher.node.process.ProgramRunner;
import io.usher.node.process.ProgramRunner.Result;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the programs of a host, and reports their failures as those of a session source. Immutable. */
public final class BoundedCommand {
    /** Longest part of a program's error output that is reported. */
    private static final int MAXIMUM_ERROR_BYTES = 2048;
    /** Output limit of a program whose output is not used. */
    private static final int MAXIMUM_UNREAD_BYTES = 1 << 20;
    /** Space that has to be left on the disk for the output: as much as programs usually write at once. */
    private static final int ROOM_BYTES = 64 << 10;

    private final ProgramRunner runner;

    /** Creates a runner for programs whose output is read. */
    public BoundedCommand(Duration timeLimit, int maximumOutputBytes) {
        this.runner = new ProgramRunner(timeLimit, maximumOutputBytes, ProgramRunner.Mode.PLAIN);
    }

    /** Creates a runner for programs whose output is discarded. */
    BoundedCommand(Duration timeLimit) {
        this(timeLimit, MAXIMUM_UNREAD_BYTES);
    }

    /**
     * Runs a program of the system to its end and returns its output.
     *
     * @throws SessionSourceException if it could not be started, was too slow, printed too much, ended with another
     *     status than 0, or its output may have been truncated by a full disk
     */
    public String run(List<String> command) throws SessionSourceException {
        return new String(print(command), StandardCharsets.UTF_8);
    }

    /**
     * The same for a program that an administrator wrote, which may print in any encoding.
     *
     * @throws SessionSourceException also if its output is no UTF-8 text; says the line and the cause
     */
    public String runOwn(List<String> command) throws SessionSourceException {
        try {
            return SavedText.decode(print(command));
        } catch (UnreadableTextException e) {
            throw new SessionSourceException(
                    Kind.MALFORMED, "expected " + command.get(0) + " to print UTF-8, found in " + e.getMessage(), e);
        }
    }

    /** The same as {@link #run(List)} for a program whose output is not text. */
    public byte[] print(List<String> command) throws SessionSourceException {
        return run(new ProcessBuilder(command), result -> {
            requireSuccess(command, result);
            byte[] bytes = result.output().bytes(runner.maxBytes());
            // Fails if a full disk may have truncated the output: not every program notices.
            Files.write(result.output().path(), new byte[ROOM_BYTES], StandardOpenOption.APPEND);
            return bytes;
        });
    }

    /**
     * Runs a program to its end for its effect, not its output.
     *
     * @throws SessionSourceException if it could not be started, was too slow, or ended with another status than 0
     */
    void perform(List<String> command) throws SessionSourceException {
        var _ = run(
                new ProcessBuilder(command).redirectOutput(Redirect.DISCARD),
                result -> requireSuccess(command, result));
    }

    /**
     * Runs a program for its exit status. Unless that is 0, returns it with the first line of any output.
     *
     * @throws SessionSourceException if it could not be started, was too slow, or printed too much
     */
    public Optional<String> failureOf(List<String> command) throws SessionSourceException {
        return run(new ProcessBuilder(command).redirectErrorStream(true), result -> {
            String line = result.output()
                    .text(MAXIMUM_ERROR_BYTES)
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("no output");
            return result.status() == 0
                    ? Optional.empty()
                    : Optional.of(line + " (exit status " + result.status() + ")");
        });
    }

    private static Result requireSuccess(List<String> command, Result result)
            throws SessionSourceException, IOException {
        if (result.status() != 0) {
            throw new SessionSourceException(
                    Kind.FAILED,
                    "expected " + command.get(0) + " to end with status 0, found " + result.status() + ": "
                            + result.errors().text(MAXIMUM_ERROR_BYTES).strip());
        }
        return result;
    }

    /** Reads the result of a program that has exited. */
    private interface Reading<T> {
        T of(Result result) throws SessionSourceException, IOException;
    }

    private <T> T run(ProcessBuilder program, Reading<T> reading) throws SessionSourceException {
        String name = program.command().get(0);
        try (Result result = runner.run(program, "")) {
            return switch (result.end()) {
                case EXITED -> reading.of(result);
                case TOO_MUCH_OUTPUT ->
                    throw new SessionSourceException(
                            Kind.TOO_LARGE,
                            "expected at most " + runner.maxBytes() + " bytes from " + name + ", found more");
                case TIMED_OUT ->
                    throw new SessionSourceException(
                            Kind.TIMEOUT,
                            "expected " + name + " to end within "
                                    + runner.timeLimit().toMillis() + " ms; it was stopped");
            };
        } catch (IOException e) {
            throw new SessionSourceException(
                    Kind.UNAVAILABLE,
                    "expected to start " + name + " and to read what it prints: " + ProgramErrors.message(e),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionSourceException(Kind.FAILED, "interrupted while waiting for " + name, e);
        }
    }
}
