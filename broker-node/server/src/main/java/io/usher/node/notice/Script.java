package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.process.ChildProcess;
import io.usher.node.process.OutputFile;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a program for each notification, which gets it as JSON on its standard input and as text in its environment. If
 * the program fails, the beginning of its output goes to the log. Processes that it leaves running are ended after the
 * time limit, unless they write elsewhere.
 */
public final class Script implements Receiver {

    private static final int LOGGED_BYTES = 2_048;
    private static final int MAXIMUM_PRINTED_BYTES = 1 << 20;
    private static final int LOOKS_PER_SECOND = 20;
    private static final int PAUSE_MILLIS = 1_000 / LOOKS_PER_SECOND;
    private static final Logger LOG = LoggerFactory.getLogger(Script.class);

    private final List<String> command;

    /** @param command the program and its arguments */
    public Script(List<String> command) {
        this.command = List.copyOf(command);
    }

    @Override
    public Optional<String> tell(Message message) {
        try {
            // A file instead of a pipe, because a program may read nothing.
            Path given = Files.createTempFile("usher-", ".notice");
            try (OutputFile printed = OutputFile.create()) {
                Files.writeString(given, message.json());
                return run(message, given, printed);
            } finally {
                Files.deleteIfExists(given);
            }
        } catch (IOException e) {
            LOG.warn("the program of notifications.script cannot be run: {}", ProgramErrors.message(e));
            return Optional.of("the script cannot be run");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private Optional<String> run(Message message, Path given, OutputFile printed)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(given.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.redirect());
        builder.environment().put("NOTIFICATION_ID", message.id());
        builder.environment().put("NOTIFICATION_TEXT", message.text());
        ChildProcess process = ChildProcess.start(builder);
        try (process) {
            Optional<String> excess = await(process, printed);
            if (excess.isPresent() || process.exitStatus() == 0) {
                return excess;
            }
            LOG.warn("the program of notifications.script printed: {}", printed.singleLine(LOGGED_BYTES));
            return Optional.of("the script exited with status " + process.exitStatus());
        } finally {
            new OutputHolders(printed.path()).end();
        }
    }

    /**
     * Returns the limit that the program exceeded, if any. Processes that it left running may use the rest of the time.
     */
    private static Optional<String> await(ChildProcess process, OutputFile printed)
            throws IOException, InterruptedException {
        OutputHolders holders = new OutputHolders(printed.path());
        for (int looks = 0; looks < SECONDS * LOOKS_PER_SECOND; looks++) {
            if (process.awaitExit(Duration.ofMillis(PAUSE_MILLIS))) {
                if (!holders.goesOn()) {
                    return Optional.empty();
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            if (printed.size() > MAXIMUM_PRINTED_BYTES) {
                return unlessEnded(process, "the script printed too much");
            }
        }
        return unlessEnded(process, "the script did not end within " + SECONDS + " s");
    }

    /**
     * The exit status of the script says whether the notification was delivered, regardless of the processes it left
     * running.
     */
    private static Optional<String> unlessEnded(ChildProcess process, String excess) {
        if (process.isAlive()) {
            return Optional.of(excess);
        }
        LOG.warn("ending processes that the program of notifications.script left running and that still print");
        return Optional.empty();
    }
}
