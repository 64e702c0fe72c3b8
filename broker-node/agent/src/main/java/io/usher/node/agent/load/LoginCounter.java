package io.usher.node.agent.load;

import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the number of systemd-logind's user sessions to a load, so that no machine is stopped under a user who is logged
 * in by SSH or at its screen. Counts in a thread of its own, since logind may be slow.
 */
public final class LoginCounter implements LoadSource {
    private static final Logger LOG = LoggerFactory.getLogger(LoginCounter.class);

    /** Asks logind. */
    @FunctionalInterface
    interface Query {
        int count() throws SessionSourceException;
    }

    private final LoadSource load;
    private final Query query;
    private final Path directory;
    private final ScheduledExecutorService thread = DaemonThreads.timer("agent-logins");
    private Optional<FileTime> counted = Optional.empty();
    private boolean failed;
    private volatile int logins;

    /** @param directory changes with every session, and is missing on a machine without logind */
    LoginCounter(LoadSource load, Query query, Path directory) {
        this.load = load;
        this.query = query;
        this.directory = directory;
    }

    /** Counts once before it returns, so that the first sample is right. Closing the result closes the load. */
    public static LoadSource start(LoadSource load, SessionSource logind) {
        LoginCounter counter = new LoginCounter(load, () -> logind.observe().size(), Path.of("/run/systemd/sessions"));
        counter.refresh();
        var _ = counter.thread.scheduleWithFixedDelay(counter::refresh, 1, 1, TimeUnit.SECONDS);
        return counter;
    }

    /** Asks only after a change, since each query starts two processes. */
    void refresh() {
        try {
            Optional<FileTime> changed =
                    Files.isDirectory(directory) ? Optional.of(Files.getLastModifiedTime(directory)) : Optional.empty();
            if (!changed.equals(counted)) {
                logins = changed.isPresent() ? query.count() : 0;
                counted = changed;
            }
            failed = false;
        } catch (IOException | SessionSourceException e) {
            logins = Math.max(1, logins);
            if (!failed) {
                LOG.warn("cannot count logins; the host counts as in use until logind answers: {}", e.getMessage());
            }
            failed = true;
        }
    }

    @Override
    public LoadSample sample() throws IOException {
        return load.sample().withLogins(logins);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        load.close();
    }
}
