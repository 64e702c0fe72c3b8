package io.usher.node.power;

import io.usher.node.process.ProgramErrors;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the program of a driver, without a shell. It runs under timeout(1), which kills it and its process group at the
 * deadline even if this broker has been killed or suspended meanwhile.
 */
final class DriverProgram {

    private static final int MAX_READ_BYTES = 2_048;
    private static final int MAX_PRINTED_BYTES = 1 << 20;
    private static final int POLL_MILLIS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(DriverProgram.class);

    private final List<String> command;

    /** @param command the program and the arguments that all calls begin with */
    DriverProgram(List<String> command) {
        this.command = List.copyOf(command);
    }

    /** Returns the beginning of the standard output, if the program exits with status 0. */
    String run(DriverCall call, String... arguments) throws DriverException, InterruptedException {
        try {
            // Files instead of pipes, which a process that is left running could hold open forever.
            Path output = Files.createTempFile("usher-driver-", ".out");
            Path errors = output.resolveSibling(output.getFileName() + ".err");
            try {
                int status = run(
                        call,
                        List.of(arguments),
                        output.toFile(),
                        Files.createFile(errors).toFile());
                if (status != 0) {
                    throw failure(call, arguments[0], status, beginning(errors));
                }
                return beginning(output);
            } finally {
                Files.deleteIfExists(output);
                Files.deleteIfExists(errors);
            }
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", command.get(0), ProgramErrors.message(e));
            throw new DriverException("the driver's program cannot be run; see the broker's log");
        }
    }

    private int run(DriverCall call, List<String> arguments, File output, File errors)
            throws IOException, DriverException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("timeout", "-s", "KILL", "--", seconds(call.remaining())));
        line.addAll(command);
        line.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(line).redirectOutput(output).redirectError(errors);
        // The answers of virsh are translated otherwise.
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            while (!process.waitFor(Math.min(POLL_MILLIS, call.remaining().toMillis()), TimeUnit.MILLISECONDS)) {
                if (output.length() + errors.length() > MAX_PRINTED_BYTES) {
                    throw new DriverException("the driver printed more than 1 MiB");
                }
            }
            return process.exitValue();
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            children.forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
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

    private static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_READ_BYTES), StandardCharsets.UTF_8)
                    .replaceAll("\\p{Cntrl}+", " ")
                    .strip();
        }
    }
}
