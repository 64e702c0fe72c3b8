package io.usher.node.power;

import io.usher.node.process.ChildProcess;
import io.usher.node.process.OutputFile;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the program of a driver, without a shell. It runs under timeout(1), which kills it and its process group at the
 * deadline even if this broker has been killed or suspended meanwhile.
 */
final class DriverProgram {

    private static final int MAX_READ_BYTES = 2_048;
    private static final int MAX_PRINTED_BYTES = 1 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(DriverProgram.class);

    private final List<String> command;

    /** @param command the program and the arguments that all calls begin with */
    DriverProgram(List<String> command) {
        this.command = List.copyOf(command);
    }

    /** Returns the beginning of the standard output, if the program exits with status 0. */
    String run(DriverCall call, String... arguments) throws DriverException, InterruptedException {
        try (OutputFile output = OutputFile.create();
                OutputFile errors = OutputFile.create()) {
            int status = run(call, List.of(arguments), output, errors);
            if (status != 0) {
                throw failure(call, arguments[0], status, errors.singleLine(MAX_READ_BYTES));
            }
            return output.singleLine(MAX_READ_BYTES);
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", command.get(0), ProgramErrors.message(e));
            throw new DriverException("the driver's program cannot be run; see the broker's log");
        }
    }

    private int run(DriverCall call, List<String> arguments, OutputFile output, OutputFile errors)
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
            process.stdin().close();
            if (process.awaitExit(call.remaining(), size)) {
                return process.exitStatus();
            }
            throw size.isExceeded()
                    ? new DriverException("the driver printed more than 1 MiB")
                    : DriverException.timedOut();
        }
    }

    /** What a program prints may hold a password, so it stays out of the exception. */
    private DriverException failure(DriverCall call, String verb, int status, String errors) {
        if (System.nanoTime() - call.deadlineNanos() >= 0) {
            return DriverException.timedOut();
        }
        LOG.warn("{} of machine {} exited with status {}: {}", verb, call.machine(), status, errors);
        return new DriverException("'" + verb + "' exited with status " + status + "; see the broker's log");
    }

    private static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).toPlainString();
    }
}
