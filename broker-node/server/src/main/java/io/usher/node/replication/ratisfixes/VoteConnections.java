package io.usher.node.replication.ratisfixes;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.LogEnd;
import io.usher.node.replication.PreVote;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connections open over which this broker would ask for votes. Ratis 3.3 opens them with the first request.
 * On a busy machine that took half a second: long enough for the next survivor of a primary to stand, too, and to split
 * the votes. Not thread-safe.
 *
 * <p>No test reproduces the delay; compare the times of {@code FailoverBench} with and without this class. Remove when
 * Ratis followers keep their connections to the other voters open.
 */
public final class VoteConnections {

    /** Shorter than the time after which firewalls close idle connections. */
    public static final Duration TICK = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(VoteConnections.class);

    private final Supplier<List<BrokerId>> others;
    private final Line line;

    /** Calls other brokers. */
    public interface Line {

        /**
         * Asks for a pre-vote, which a voter refuses when it hears a primary or has a longer log. Blocks.
         *
         * @param own the last entry to claim for this broker; every voter refuses {@link LogEnd#NONE}
         */
        PreVote ask(BrokerId other, LogEnd own) throws IOException;

        /** Reopens the connection. */
        void reopen(BrokerId other) throws IOException;
    }

    /** @param others the voters to ask; empty while this broker follows no primary */
    public VoteConnections(Supplier<List<BrokerId>> others, Line line) {
        this.others = others;
        this.line = line;
    }

    /** Asks every voter once. */
    public void tick() {
        for (BrokerId other : others.get()) {
            try {
                var _ = line.ask(other, LogEnd.NONE);
            } catch (IOException | RuntimeException e) {
                // Usually the broker is down. A failed connection would increase the pause before its next attempt.
                LOG.debug("broker={} did not answer the pre-vote", other, e);
                reopen(other);
            }
        }
    }

    private void reopen(BrokerId other) {
        try {
            line.reopen(other);
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot reopen the connection to broker={}", other, e);
        }
    }
}
