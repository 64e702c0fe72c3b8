package io.usher.node.process;

import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs programs that may hang or print too much. At a limit, the program is killed with its descendants.
 *
 * @param maxBytes limit of the standard output, and of the standard error
 */
public record ProgramRunner(Duration timeLimit, int maxBytes, Mode mode) {
    private static final long PAUSE_MILLIS = 50;
    private static final Logger LOG = LoggerFactory.getLogger(ProgramRunner.class);

    public enum Mode {
        /** A run ends when the program exits. Processes that it leaves running are not touched. */
        PLAIN,
        /** The same, but the time limit holds even if this process is killed or suspended. */
        SUPERVISED,
        /** Processes that the program leaves running share its limits, unless they write elsewhere. */
        WITH_BACKGROUND
    }

    public enum End {
        EXITED,
        TIMED_OUT,
        TOO_MUCH_OUTPUT
    }

    /**
     * How a run ended. Closing deletes the files.
     *
     * @param status the exit status; -1 if the program was killed at a limit
     */
    public record Result(End end, int status, OutputFile output, OutputFile errors) implements Closeable {
        @Override
        public void close() throws IOException {
            try (errors) {
                output.close();
            }
        }
    }

    /**
     * Runs a program to its end. Captures its standard output, unless that is redirected already.
     *
     * @param input for its standard input, unless that is redirected; must fit into a pipe if it may stay unread
     * @throws IOException if it cannot be started; {@link ProgramErrors} describes that
     */
    public Result run(ProcessBuilder program, String input) throws IOException, InterruptedException {
        OutputFile output = OutputFile.create();
        try {
            OutputFile errors = OutputFile.create();
            try {
                return run(program, input, output, errors);
            } catch (IOException | InterruptedException | RuntimeException e) {
                errors.close();
                throw e;
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            output.close();
            throw e;
        }
    }

    private Result run(ProcessBuilder program, String input, OutputFile output, OutputFile errors)
            throws IOException, InterruptedException {
        if (program.redirectOutput().equals(Redirect.PIPE)) {
            program.redirectOutput(output.redirect());
        }
        program.redirectError(errors.redirect());
        long deadline = System.nanoTime() + timeLimit.toNanos();
        ChildProcess.Limit size = () -> Math.max(output.size(), errors.size()) > maxBytes;
        OutputHolders background = new OutputHolders(output.path());
        try (ChildProcess process = mode == Mode.SUPERVISED
                ? ChildProcess.startSupervised(program, timeLimit)
                : ChildProcess.start(program)) {
            send(process, input);
            if (!process.awaitExit(Duration.ofNanos(deadline - System.nanoTime()), size)) {
                return new Result(size.isExceeded() ? End.TOO_MUCH_OUTPUT : End.TIMED_OUT, -1, output, errors);
            }
            // What the background prints does not make the program fail.
            End end = size.isExceeded() && mode != Mode.WITH_BACKGROUND ? End.TOO_MUCH_OUTPUT : End.EXITED;
            while (mode == Mode.WITH_BACKGROUND && background.goesOn()) {
                if (size.isExceeded() || System.nanoTime() - deadline >= 0) {
                    LOG.warn(
                            "ending processes that {} left running and that still print",
                            program.command().get(0));
                    break;
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            return new Result(end, process.exitStatus(), output, errors);
        } finally {
            if (mode == Mode.WITH_BACKGROUND) {
                background.end();
            }
        }
    }

    /** A program may end without reading its input, so only its exit status counts. */
    private static void send(ChildProcess process, String input) {
        try {
            process.sendInput(input);
        } catch (IOException e) {
            LOG.debug("the program did not read its input", e);
        }
    }
}
