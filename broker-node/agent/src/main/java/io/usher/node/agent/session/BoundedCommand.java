package io.usher.node.agent.session;

import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import io.usher.node.process.ChildProcess;
import io.usher.node.process.OutputFile;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs programs that may hang, print too much or fail: each run has a time limit and a limit on its output. A run ends
 * when the program itself has ended; processes that it leaves running are not touched. Immutable.
 */
public final class BoundedCommand {
    /** Longest part of a program's error output that is reported. */
    private static final int MAXIMUM_ERROR_BYTES = 2048;
    /** Output limit of a program whose output is not used. */
    private static final int MAXIMUM_UNREAD_BYTES = 1 << 20;
    /** Space that has to be left on the disk for the output: as much as programs usually write at once. */
    private static final int ROOM_BYTES = 64 << 10;

    private final Duration timeLimit;
    private final int maximumOutputBytes;

    /** Creates a runner for programs whose output is read. */
    public BoundedCommand(Duration timeLimit, int maximumOutputBytes) {
        this.timeLimit = timeLimit;
        this.maximumOutputBytes = maximumOutputBytes;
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
                    SessionSourceException.Kind.MALFORMED,
                    "expected " + command.get(0) + " to print UTF-8, found in " + e.getMessage(),
                    e);
        }
    }

    /** The same as {@link #run(List)} for a program whose output is not text. */
    public byte[] print(List<String> command) throws SessionSourceException {
        try (OutputFile output = OutputFile.create()) {
            run(new ProcessBuilder(command).redirectOutput(output.redirect()), List.of(output));
            byte[] bytes = output.bytes(maximumOutputBytes);
            // Fails if a full disk may have truncated the output: not every program notices.
            Files.write(output.path(), new byte[ROOM_BYTES], StandardOpenOption.APPEND);
            return bytes;
        } catch (IOException e) {
            throw unusable(command, e);
        }
    }

    /**
     * Runs a program to its end for its effect, not its output.
     *
     * @throws SessionSourceException if it could not be started, was too slow, or ended with another status than 0
     */
    void perform(List<String> command) throws SessionSourceException {
        try {
            run(new ProcessBuilder(command).redirectOutput(Redirect.DISCARD), List.of());
        } catch (IOException e) {
            throw unusable(command, e);
        }
    }

    /**
     * Runs a program for its exit status. Unless that is 0, returns it with the first line of any output.
     *
     * @throws SessionSourceException if it could not be started, was too slow, or printed too much
     */
    public Optional<String> failureOf(List<String> command) throws SessionSourceException {
        try (OutputFile output = OutputFile.create()) {
            int status = exitStatus(
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.redirect()),
                    List.of(output));
            String line =
                    output.text(MAXIMUM_ERROR_BYTES).strip().lines().findFirst().orElse("no output");
            return status == 0 ? Optional.empty() : Optional.of(line + " (exit status " + status + ")");
        } catch (IOException e) {
            throw unusable(command, e);
        }
    }

    private static SessionSourceException unusable(List<String> command, IOException cause) {
        return new SessionSourceException(
                SessionSourceException.Kind.UNAVAILABLE,
                "expected to start " + command.get(0) + " and to read what it prints: " + ProgramErrors.message(cause),
                cause);
    }

    private void run(ProcessBuilder program, List<OutputFile> answer) throws SessionSourceException, IOException {
        String name = program.command().get(0);
        try (OutputFile errors = OutputFile.create()) {
            int status = exitStatus(
                    program.redirectError(errors.redirect()),
                    Stream.concat(answer.stream(), Stream.of(errors)).toList());
            if (status != 0) {
                throw new SessionSourceException(
                        SessionSourceException.Kind.FAILED,
                        "expected " + name + " to end with status 0, found " + status + ": "
                                + errors.text(MAXIMUM_ERROR_BYTES).strip());
            }
        }
    }

    private int exitStatus(ProcessBuilder program, List<OutputFile> printed)
            throws SessionSourceException, IOException {
        String name = program.command().get(0);
        try (ChildProcess process = ChildProcess.start(program)) {
            process.stdin().close();
            boolean exited = process.awaitExit(timeLimit, () -> isTooLarge(printed));
            if (isTooLarge(printed)) {
                throw new SessionSourceException(
                        SessionSourceException.Kind.TOO_LARGE,
                        "expected at most " + maximumOutputBytes + " bytes from " + name + ", found more");
            }
            if (!exited) {
                throw new SessionSourceException(
                        SessionSourceException.Kind.TIMEOUT,
                        "expected " + name + " to end within " + timeLimit.toMillis() + " ms; it was stopped");
            }
            return process.exitStatus();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionSourceException(
                    SessionSourceException.Kind.FAILED, "interrupted while waiting for " + name, e);
        }
    }

    private boolean isTooLarge(List<OutputFile> printed) throws IOException {
        for (OutputFile file : printed) {
            if (file.size() > maximumOutputBytes) {
                return true;
            }
        }
        return false;
    }
}
