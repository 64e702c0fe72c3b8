package io.usher.node.replication.ratisfixes;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends an empty entry when the confirmation of the last one was lost with a connection. Ratis 3.3 does not ask for
 * that confirmation again: followers repeat it with the next entry, and the batcher writes the next entry only after
 * the commit of the last one. For one thread.
 *
 * <p>Reproduced by {@code LostConfirmationTest}. Remove together with {@code TrailingEntry}, which names the fix that
 * Ratis needs.
 */
public final class CommitWatch {

    /** Interval of the checks. */
    static final Duration TICK = Duration.ofMillis(50);

    /** The same while nothing is written. */
    static final Duration IDLE_TICK = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(CommitWatch.class);

    private final Log log;
    private long lastAppended = -1;
    private long lastMissed = -1;
    private int waited;
    /** Ticks to wait. Doubles with each empty entry, so that useless ones do not fill the log. */
    private int timeoutFactor = 1;

    /**
     * The progress of the log.
     *
     * @param appended index of the last entry
     * @param committed index of the last entry that a majority has
     * @param isMissed whether a confirmation of the last entry is missing that Ratis does not ask for; also true for a
     *     moment while one is being processed
     */
    public record Reading(long appended, long committed, boolean isMissed) {}

    /** The log of this broker. */
    public interface Log {
        Reading read() throws IOException;

        void appendEmpty() throws IOException;
    }

    public CommitWatch(Log log) {
        this.log = log;
    }

    /** Checks once, and returns the pause until the next check. */
    public Duration tick() {
        try {
            Reading reading = log.read();
            boolean isIdle = reading.appended() == lastAppended && reading.committed() >= reading.appended();
            lastAppended = reading.appended();
            look(reading);
            return isIdle ? IDLE_TICK : TICK;
        } catch (IOException | RuntimeException e) {
            // Ratis has closed the log, or is appending another entry: then no empty one is needed.
            LOG.debug("no empty entry was appended", e);
            return TICK;
        }
    }

    private void look(Reading reading) throws IOException {
        if (reading.committed() >= reading.appended()) {
            timeoutFactor = 1;
            lastMissed = -1;
        } else if (!reading.isMissed()) {
            lastMissed = -1;
        } else if (reading.appended() != lastMissed) {
            lastMissed = reading.appended();
            waited = 0;
        } else if (++waited >= timeoutFactor) {
            LOG.info("the confirmation of log entry {} was lost: appending an empty entry", reading.appended());
            timeoutFactor *= 2;
            lastMissed = -1;
            log.appendEmpty();
        }
    }
}
