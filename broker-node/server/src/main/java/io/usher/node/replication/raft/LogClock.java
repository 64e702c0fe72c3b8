package io.usher.node.replication.raft;

import io.usher.core.model.LogTime;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Submission;
import io.usher.node.replication.client.CommandRouter;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Stamps entries on the primary. Log time passes as real time does, even when the clocks of machines change: neither a
 * clock that is set, nor a new primary whose clock is ahead, may end leases before hosts could know
 * ({@code SteadyLogTime} in {@code broker-core/src/tla}), and a new primary whose clock is behind must not delay
 * deadlines and schedules. So a broker that has followed another primary continues from the last entry it applied, by
 * its own monotonic time and a little faster or slower until its wall clock agrees; only a site that restarts as a
 * whole adopts the time of the wall clock, unless the log is ahead of it.
 *
 * <p>An entry may be applied long after it was stamped: while brokers cannot reach each other it waits for a majority,
 * and the next primary applies it then, and a broker that starts or was cut off applies entries of any age. A stamp far
 * in the past therefore does not set this clock back. Only the answer to a command of this broker does, since its age
 * is known. Thread-safe.
 */
final class LogClock {

    /** How far a new primary may be ahead of the last entry, far below the time after which a silent host is lost. */
    private static final long SLACK_MILLIS = 500;

    /**
     * Log time that is behind passes faster by this fraction, 5 %: half of the least margin that a site may set. It
     * passes slower by as much where it is ahead.
     */
    private static final long CATCH_UP = 20;

    /** An entry whose stamp is further back may just be old. */
    private static final long RECENT_MILLIS = 5_000;

    /** A wall clock that was set is approached only while this clock is in use, so that it cannot cause a jump. */
    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final InstantSource wall;
    private final LongSupplier nanoTime;

    /** The wall clock without its steps, as it was at {@link #hereNanos}. */
    private long hereMillis;

    private long hereNanos;
    private volatile boolean unsure = true;
    private boolean following;
    /** Whether this broker has stamped entries since it followed another one last. */
    private boolean led;

    /** The latest term whose primary is known to agree with the anchor. */
    private long term;

    private boolean anchored;
    private long anchorMillis;
    private long anchorNanos;

    LogClock(InstantSource wall, LongSupplier nanoTime) {
        this.wall = wall;
        this.nanoTime = nanoTime;
        this.hereMillis = Math.max(0, wall.millis());
        this.hereNanos = nanoTime.getAsLong();
    }

    /** An administrator has set log time: what earlier entries said about it is void. */
    synchronized void forget() {
        hereMillis = Math.max(0, wall.millis());
        hereNanos = nanoTime.getAsLong();
        anchored = false;
    }

    /** Another broker leads: from now on applied entries carry the time of the site. */
    synchronized void followsAnother() {
        if (led) {
            // An entry that this broker stamped itself may be applied much later.
            anchor(reading());
        }
        led = false;
        following = true;
    }

    /**
     * An entry with this time was applied. Entries of this broker's own terms carry no new information: they are never
     * ahead of it, as entries from before a restart of the whole site may be.
     *
     * @param writtenIn the term of the primary that stamped it, or a later one
     */
    synchronized void applied(LogTime time, long writtenIn) {
        LogTime expected = reading();
        if (time.isAfter(expected)) {
            anchor(time);
        } else if (time.epochMillis() < expected.epochMillis() - RECENT_MILLIS) {
            unsure |= !led;
        } else if (following && (writtenIn > term || !isLate(time))) {
            anchor(time);
        }
        term = Math.max(term, writtenIn);
    }

    /** Whether another primary may tell an earlier time than this clock; {@link #ask} finds out. */
    boolean isUnsure() {
        return unsure;
    }

    /** Submits a command, and learns the time from its answer if necessary. */
    CompletionStage<Committed> submit(CommandRouter router, Submission submission) {
        if (!unsure) {
            return router.submit(submission);
        }
        Consumer<LogTime> answer = ask();
        CompletionStage<Committed> committed = router.submit(submission);
        committed.thenAccept(done -> answer.accept(done.time()));
        return committed;
    }

    /**
     * To be called before a command is submitted.
     *
     * @return takes the time of its entry, which was stamped in between
     */
    Consumer<LogTime> ask() {
        long asked = nanoTime.getAsLong();
        return stamp -> answered(stamp, asked);
    }

    private synchronized void answered(LogTime stamp, long askedNanos) {
        if (following) {
            long latest = stamp.epochMillis() + millisSince(askedNanos);
            anchor(new LogTime(Math.min(reading().epochMillis(), latest)).max(stamp));
        }
        unsure = false;
    }

    private void anchor(LogTime time) {
        anchored = true;
        anchorMillis = time.epochMillis();
        anchorNanos = nanoTime.getAsLong();
    }

    /**
     * Whether the primary that stamped this entry must have a later time by now: its time passes almost as fast as it
     * does here.
     */
    private boolean isLate(LogTime time) {
        long passed = millisSince(anchorNanos);
        return anchored && time.epochMillis() < anchorMillis + passed - passed / CATCH_UP - SLACK_MILLIS;
    }

    /**
     * The current time to stamp; this broker leads. May lag a little behind the last stamp: the core never goes back.
     *
     * @param leads the term in which it leads
     */
    synchronized LogTime now(long leads) {
        following = false;
        led = true;
        unsure = false;
        term = Math.max(term, leads);
        return reading();
    }

    /** The current log time, for a reader that stamps nothing. */
    synchronized LogTime reading() {
        long here = here();
        if (!anchored) {
            return new LogTime(here);
        }
        long passed = millisSince(anchorNanos);
        long steady = anchorMillis + passed;
        long correction = passed / CATCH_UP;
        return new LogTime(Math.max(steady - correction, Math.min(here, steady + correction + SLACK_MILLIS)));
    }

    /** The wall clock, except that a step is spread out: NTP may correct it only after this broker has started. */
    private long here() {
        long passed = millisSince(hereNanos);
        long steady = hereMillis + passed;
        long allowed = Math.min(passed, LONGEST_PAUSE_MILLIS) / CATCH_UP;
        if (allowed == 0) {
            return steady;
        }
        hereNanos += passed * NANOS_PER_MILLI;
        hereMillis = Math.max(steady - allowed, Math.min(Math.max(0, wall.millis()), steady + allowed));
        return hereMillis;
    }

    private long millisSince(long nanos) {
        return (nanoTime.getAsLong() - nanos) / NANOS_PER_MILLI;
    }
}
