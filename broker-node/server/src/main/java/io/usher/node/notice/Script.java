package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
            // Files instead of pipes: a program may read nothing, and may leave processes running that hold a pipe
            // forever.
            Path given = Files.createTempFile("usher-", ".notice");
            Path printed = Files.createTempFile("usher-", ".printed").toRealPath();
            try {
                Files.writeString(given, message.json());
                return run(message, given, printed);
            } finally {
                Files.deleteIfExists(given);
                Files.deleteIfExists(printed);
            }
        } catch (IOException e) {
            LOG.warn("the program of notifications.script cannot be run: {}", ProgramErrors.message(e));
            return Optional.of("the script cannot be run");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private Optional<String> run(Message message, Path given, Path printed) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(given.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(printed.toFile()));
        builder.environment().put("NOTIFICATION_ID", message.id());
        builder.environment().put("NOTIFICATION_TEXT", message.text());
        Process process = builder.start();
        try {
            Optional<String> excess = await(process, printed);
            if (excess.isPresent() || process.exitValue() == 0) {
                return excess;
            }
            LOG.warn("the program of notifications.script printed: {}", beginning(printed));
            return Optional.of("the script exited with status " + process.exitValue());
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            new OutputHolders(printed).end();
        }
    }

    /**
     * Returns the limit that the program exceeded, if any. Processes that it left running may use the rest of the time.
     */
    private static Optional<String> await(Process process, Path printed) throws IOException, InterruptedException {
        OutputHolders holders = new OutputHolders(printed);
        for (int looks = 0; looks < SECONDS * LOOKS_PER_SECOND; looks++) {
            if (process.waitFor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                if (!holders.goesOn()) {
                    return Optional.empty();
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            if (Files.size(printed) > MAXIMUM_PRINTED_BYTES) {
                return unlessEnded(process, "the script printed too much");
            }
        }
        return unlessEnded(process, "the script did not end within " + SECONDS + " s");
    }

    /**
     * The exit status of the script says whether the notification was delivered, regardless of the processes it left
     * running.
     */
    private static Optional<String> unlessEnded(Process process, String excess) {
        if (process.isAlive()) {
            return Optional.of(excess);
        }
        LOG.warn("ending processes that the program of notifications.script left running and that still print");
        return Optional.empty();
    }

    private static String beginning(Path printed) throws IOException {
        try (InputStream in = Files.newInputStream(printed)) {
            return new String(in.readNBytes(LOGGED_BYTES), StandardCharsets.UTF_8)
                    .replaceAll("\\p{Cntrl}+", " ")
                    .strip();
        }
    }
}
