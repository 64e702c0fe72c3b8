package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.process.ProgramErrors;
import io.usher.node.process.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a program for each notification, which gets it as JSON on its standard input and as text in its environment. If
 * the program fails, the beginning of its output goes to the log. Processes that it leaves running are ended after the
 * time limit, unless they write elsewhere.
 */
public final class Script implements Receiver {

    private static final int LOGGED_BYTES = 2_048;
    private static final ProgramRunner RUNNER =
            new ProgramRunner(Duration.ofSeconds(SECONDS), 1 << 20, ProgramRunner.Mode.WITH_BACKGROUND);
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
            try {
                Files.writeString(given, message.json());
                return run(message, given);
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

    private Optional<String> run(Message message, Path given) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectInput(given.toFile()).redirectErrorStream(true);
        builder.environment().put("NOTIFICATION_ID", message.id());
        builder.environment().put("NOTIFICATION_TEXT", message.text());
        try (ProgramRunner.Result result = RUNNER.run(builder, "")) {
            if (result.status() > 0) {
                LOG.warn(
                        "the program of notifications.script printed: {}",
                        result.output().singleLine(LOGGED_BYTES));
            }
            return switch (result.end()) {
                case TIMED_OUT -> Optional.of("the script did not end within " + SECONDS + " s");
                case TOO_MUCH_OUTPUT -> Optional.of("the script printed too much");
                case EXITED ->
                    result.status() == 0
                            ? Optional.empty()
                            : Optional.of("the script exited with status " + result.status());
            };
        }
    }
}
