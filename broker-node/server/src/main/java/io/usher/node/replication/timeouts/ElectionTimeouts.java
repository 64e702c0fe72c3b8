package io.usher.node.replication.timeouts;

import io.usher.node.condition.Problem;
import io.usher.node.replication.ElectionSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The election timeouts in force. They double when elections fail repeatedly or this broker lacks CPU, and return to
 * the configured ones step by step. Raft is safe with any timeouts. One thread calls {@link #tick}; any thread reads.
 */
public final class ElectionTimeouts {

    /** No multiple of 100 ms, the period of Linux's CPU quotas: the ticks must not always miss the throttled time. */
    static final Duration TICK = Duration.ofMillis(230);

    /** Failures count as repeated within this time. Each time that it passes without one, the timeouts halve. */
    static final Duration CALM = Duration.ofSeconds(30);

    /** A broker that starts on a small machine lacks CPU for a shorter time. */
    static final Duration WARN_AFTER = Duration.ofSeconds(20);

    private static final int MAX_FACTOR = 16;
    private static final int FACTOR_WITHOUT_CPU = 2;
    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeouts.class);

    private final ElectionSettings configured;
    private final LongSupplier nanoTime;
    private final CpuShortage cpu = new CpuShortage();
    private volatile int factor = 1;
    private volatile int previousFactor = 1;
    private volatile Optional<Problem> warning = Optional.empty();
    private OptionalLong due = OptionalLong.empty();
    private long term;
    private boolean termHadPrimary = true;
    private long waitingSince;
    private long calmSince;
    private int failures;
    private Duration withoutCpu = Duration.ZERO;

    public ElectionTimeouts(ElectionSettings configured, LongSupplier nanoTime) {
        this.configured = configured;
        this.nanoTime = nanoTime;
    }

    public Duration min() {
        return configured.min().multipliedBy(factor);
    }

    /** Shrinks one tick after the minimum: Ratis reads one after the other, and fails if the maximum is less. */
    public Duration max() {
        return configured.max().multipliedBy(Math.max(factor, previousFactor));
    }

    /** Says why the timeouts have grown, unless the cause was brief. */
    public Optional<Problem> warning() {
        return warning;
    }

    /** Observes the elections, and returns the pause until the next call. */
    public Duration tick(long currentTerm, boolean hasPrimary) {
        long now = nanoTime.getAsLong();
        previousFactor = factor;
        if (due.isPresent()) {
            cpu.wokeLate(Duration.ofNanos(now - due.getAsLong()));
            adjust(now, hasFailed(now, currentTerm));
        }
        if (hasPrimary || currentTerm != term || due.isEmpty()) {
            waitingSince = now;
        }
        termHadPrimary = hasPrimary || (termHadPrimary && currentTerm == term) || due.isEmpty();
        term = currentTerm;
        due = OptionalLong.of(now + TICK.toNanos());
        return TICK;
    }

    /**
     * With enough CPU, a lost primary or a missing majority is no reason to wait longer; only a term that elected
     * nobody is. Failed pre-votes start no term.
     */
    private boolean hasFailed(long now, long currentTerm) {
        if (currentTerm != term) {
            return !termHadPrimary || cpu.isPresent();
        }
        return cpu.isPresent() && now - waitingSince > 2 * max().toNanos();
    }

    private void adjust(long now, boolean hasFailed) {
        if (hasFailed) {
            waitingSince = now;
            calmSince = now;
            if (++failures > 1) {
                change(Math.min(2 * factor, MAX_FACTOR));
            }
        }
        if (cpu.isPresent()) {
            withoutCpu = withoutCpu.plus(TICK);
            calmSince = now;
            change(Math.max(factor, FACTOR_WITHOUT_CPU));
        } else if (now - calmSince >= CALM.toNanos()) {
            calmSince = now;
            failures = 0;
            change(Math.max(1, factor / 2));
            withoutCpu = factor > 1 ? withoutCpu : Duration.ZERO;
        }
        boolean isLasting = failures > 1 || withoutCpu.compareTo(WARN_AFTER) >= 0 || warning.isPresent();
        warning = factor > 1 && isLasting ? Optional.of(cause()) : Optional.empty();
    }

    private void change(int next) {
        if (next != factor) {
            factor = next;
            LOG.info(
                    "election timeout is now {} ms: lacks CPU={}, failed elections={}",
                    min().toMillis(),
                    cpu.isPresent(),
                    failures);
        }
    }

    private Problem cause() {
        String effect = ", so its election timeout has grown to " + min().toMillis() + " ms";
        return !withoutCpu.isZero()
                ? new Problem("it lacks CPU" + effect, "give it more CPU, or move other work off its machine")
                : new Problem(
                        "elections have failed repeatedly" + effect,
                        "check the disks of the brokers and their network");
    }
}
