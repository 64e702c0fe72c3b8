package io.usher.node.power;

import com.google.common.base.Ascii;
import io.usher.node.process.ProgramErrors;
import io.usher.node.process.ProgramRunner;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program of a driver, and what its results mean. It has no effect after the deadline of its call. */
public final class DriverProgram {

    private static final int MAX_READ_BYTES = 2_048;
    private static final int MAX_PRINTED_BYTES = 1 << 20;
    /** A program may quote its input in an error. */
    private static final Pattern JOIN_TOKEN = Pattern.compile("usher_[A-Za-z0-9_-]{20,}");

    private static final Logger LOG = LoggerFactory.getLogger(DriverProgram.class);

    private final List<String> command;

    /** @param command the program and the arguments that all calls begin with */
    public DriverProgram(List<String> command) {
        this.command = List.copyOf(command);
    }

    /** Returns the beginning of the standard output, if the program exits with status 0. */
    public String run(DriverCall call, String... arguments) throws DriverException, InterruptedException {
        return Ascii.truncate(exchange(call, "", arguments), MAX_READ_BYTES, "")
                .replaceAll("\\p{Cntrl}+", " ")
                .strip();
    }

    /**
     * Returns the whole standard output, if the program exits with status 0.
     *
     * @param input for its standard input, which unlike arguments is hidden from other users
     */
    public String exchange(DriverCall call, String input, String... arguments)
            throws DriverException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(
                Stream.concat(command.stream(), Stream.of(arguments)).toList());
        // The answers of virsh are translated otherwise.
        program.environment().put("LC_ALL", "C");
        ProgramRunner runner = new ProgramRunner(call.remaining(), MAX_PRINTED_BYTES, ProgramRunner.Mode.SUPERVISED);
        try (ProgramRunner.Result result = runner.run(program, input)) {
            if (result.end() == ProgramRunner.End.TOO_MUCH_OUTPUT) {
                throw new DriverException("the driver printed more than 1 MiB");
            }
            if (result.end() == ProgramRunner.End.TIMED_OUT) {
                throw DriverException.timedOut();
            }
            if (result.status() != 0) {
                throw failure(
                        call, arguments[0], result.status(), result.errors().singleLine(MAX_READ_BYTES));
            }
            return result.output().text(MAX_PRINTED_BYTES);
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", command.get(0), ProgramErrors.message(e));
            throw new DriverException("the driver's program cannot be run; see the broker's log");
        }
    }

    /** What a program prints may hold a password, so it stays out of the exception. */
    private DriverException failure(DriverCall call, String verb, int status, String errors) {
        if (System.nanoTime() - call.deadlineNanos() >= 0) {
            return DriverException.timedOut();
        }
        LOG.warn(
                "{} of machine {} exited with status {}: {}",
                verb,
                call.machine(),
                status,
                JOIN_TOKEN.matcher(errors).replaceAll("(token)"));
        return new DriverException("'" + verb + "' exited with status " + status + "; see the broker's log");
    }
}
