package io.usher.node.power;

import com.google.common.base.Ascii;
import io.usher.node.process.ChildProcess;
import io.usher.node.process.OutputFile;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the program of a driver, without a shell. It runs under timeout(1), which kills it and its process group at the
 * deadline even if this broker has been killed or suspended meanwhile.
 */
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
        try (OutputFile output = OutputFile.create();
                OutputFile errors = OutputFile.create()) {
            int status = run(call, input, List.of(arguments), output, errors);
            if (status != 0) {
                throw failure(call, arguments[0], status, errors.singleLine(MAX_READ_BYTES));
            }
            if (output.size() > MAX_PRINTED_BYTES) {
                throw tooMuchOutput();
            }
            return output.text(MAX_PRINTED_BYTES);
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", command.get(0), ProgramErrors.message(e));
            throw new DriverException("the driver's program cannot be run; see the broker's log");
        }
    }

    private int run(DriverCall call, String input, List<String> arguments, OutputFile output, OutputFile errors)
            throws IOException, DriverException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("timeout", "-s", "KILL", "--", seconds(call.remaining())));
        line.addAll(command);
        line.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(line).redirectOutput(output.redirect()).redirectError(errors.redirect());
        // The answers of virsh are translated otherwise.
        builder.environment().put("LC_ALL", "C");
        ChildProcess.Limit size = () -> output.size() + errors.size() > MAX_PRINTED_BYTES;
        try (ChildProcess process = ChildProcess.start(builder)) {
            send(process, input);
            if (process.awaitExit(call.remaining(), size)) {
                return process.exitStatus();
            }
            throw size.isExceeded() ? tooMuchOutput() : DriverException.timedOut();
        }
    }

    /** A program may end without reading its input, so only its exit status counts. */
    private static void send(ChildProcess process, String input) {
        try {
            process.sendInput(input);
        } catch (IOException e) {
            LOG.debug("the driver did not read its input", e);
        }
    }

    private static DriverException tooMuchOutput() {
        return new DriverException("the driver printed more than 1 MiB");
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

    private static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).toPlainString();
    }
}
