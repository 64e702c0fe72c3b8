package io.usher.node.agent;

import io.usher.node.agent.lease.HostLease;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The strict policy for an isolated host: when its lease has run out, all of its sessions end, by force where the
 * source supports that, repeatedly until it has a lease again. Only with this policy does a user have at most one
 * running session while a host is isolated; without it, the user may continue to work there and have another session
 * elsewhere.
 *
 * <p>It works only while the agent runs: a supervisor has to restart a failed agent at once, or stop the sessions
 * itself. The sessions have to end within the margin by which brokers wait longer than the lease. Used by the loop
 * alone.
 */
final class EndOutsideLease {
    private static final Logger LOG = LoggerFactory.getLogger(EndOutsideLease.class);

    private final HostLease lease;
    private final SessionSource source;
    private final Executor thread;
    private final Duration interval;
    private final AtomicBoolean isEnding = new AtomicBoolean();
    private Duration notBefore = Duration.ZERO;

    /**
     * Creates the policy.
     *
     * @param thread runs the calls of the session source, which may take time, and nothing else
     * @param interval time between two attempts
     */
    EndOutsideLease(HostLease lease, SessionSource source, Executor thread, Duration interval) {
        this.lease = lease;
        this.source = source;
        this.thread = thread;
        this.interval = interval;
    }

    /** Ends the sessions if the lease has run out. */
    void step(Duration now) {
        if (!lease.hasRunOut() || now.compareTo(notBefore) < 0 || !isEnding.compareAndSet(false, true)) {
            return;
        }
        notBefore = now.plus(interval);
        thread.execute(() -> {
            try {
                endAll();
            } finally {
                isEnding.set(false);
            }
        });
    }

    private void endAll() {
        try {
            for (String key : source.keys()) {
                if (!lease.hasRunOut()) {
                    LOG.info("the host has a lease again: the remaining sessions continue");
                    return;
                }
                end(key);
            }
        } catch (SessionSourceException e) {
            LOG.warn("the lease has expired, but the sessions that should end cannot be listed", e);
        }
    }

    private void end(String key) {
        LOG.warn("the lease has expired: ending session key={}", key);
        try {
            endAtOnce(key);
        } catch (SessionSourceException e) {
            LOG.warn("session key={} could not be ended and will be tried again", key, e);
        }
    }

    /** A desktop that is asked to end may take longer than the margin of the brokers. */
    private void endAtOnce(String key) throws SessionSourceException {
        try {
            source.reset(key);
        } catch (SessionSourceException e) {
            if (e.kind() != SessionSourceException.Kind.UNSUPPORTED) {
                throw e;
            }
            source.end(key);
        }
    }
}
