package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.LogEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one surviving voter stand for election as soon as the primary is gone. In Raft each waits for a random timeout,
 * which is longer than necessary; and in half of all cases the first candidate has the shorter log, cannot win, and
 * another timeout passes. Here a broker asks the other voters for their last log entries before it stands. If no broker
 * stands or wins, the election timeouts of Ratis decide as usual; the winner always needs a majority and a log that is
 * as long as those of its voters. Thread-safe.
 */
final class FastElection {

    /** How often a broker checks whether its primary is silent, once a heartbeat is overdue. */
    static final Duration TICK = Duration.ofMillis(20);

    /** Allowance for asking and standing on a busy machine. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    /** A broker whose tick took so long was suspended itself, and the silence proves nothing. */
    static final Duration STOPPED = Duration.ofMillis(200);

    private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);

    private final BrokerId self;
    private final Electorate electorate;
    private final Supplier<Duration> timeout;
    private final Consumer<Runnable> background;
    private final LongSupplier nanoTime;
    private long nextTick;
    private long trustedFrom;

    /**
     * Does nothing until a process ends or a tick comes.
     *
     * @param timeout how long a primary may be silent
     * @param background runs tasks that wait for other brokers, soon
     * @param nanoTime monotonic time
     */
    FastElection(
            BrokerId self,
            Electorate electorate,
            Supplier<Duration> timeout,
            Consumer<Runnable> background,
            LongSupplier nanoTime) {
        this.self = self;
        this.electorate = electorate;
        this.timeout = timeout;
        this.background = background;
        this.nanoTime = nanoTime;
        this.trustedFrom = nanoTime.getAsLong();
        this.nextTick = trustedFrom + TICK.toNanos();
    }

    /**
     * How long all voters but the first wait: a heartbeat longer, since the first one may have heard the primary that
     * much later. Two brokers that ask for votes at the same time grant each other the pre-vote, and split the votes.
     */
    static Duration longTimeout(Duration timeout) {
        Duration heartbeat = timeout.dividedBy(2);
        return timeout.plus(heartbeat).plus(MARGIN);
    }

    /** The process of a broker has certainly ended. Has no effect unless that broker led. */
    void ended(BrokerId broker) {
        if (follows(broker)) {
            background.accept(() -> attempt(() -> standIfFirst(broker)));
        }
    }

    private void standIfFirst(BrokerId ended) throws IOException {
        // Since the question another broker may have become primary, or a timeout may have begun an election.
        if (isFirst(ended) && follows(ended)) {
            LOG.info("standing for election, the process of the primary broker={} has ended", ended);
            electorate.stand(ended);
        }
    }

    /** The other voters have noticed the end, too, and ask as well: all of them come to the same result. */
    private boolean isFirst(BrokerId primary) throws IOException {
        List<BrokerId> voters = electorate.voters();
        LogEnd own = electorate.lastEntry();
        return electorate.logEnds(survivors(voters, primary)).entrySet().stream()
                .noneMatch(other -> comesBefore(other.getKey(), other.getValue(), own, voters));
    }

    private boolean comesBefore(BrokerId other, LogEnd lastEntry, LogEnd own, List<BrokerId> voters) {
        int compared = lastEntry.compareTo(own);
        return compared > 0 || (compared == 0 && voters.indexOf(other) < voters.indexOf(self));
    }

    /** Checks whether the primary has been silent for too long, and returns the pause until the next check. */
    Duration tick() {
        long now = nanoTime.getAsLong();
        if (now - nextTick > STOPPED.minus(TICK).toNanos()) {
            trustedFrom = now + timeout.get().toNanos();
        }
        if (now - trustedFrom >= 0) {
            attempt(this::standIfSilent);
        }
        long checked = nanoTime.getAsLong();
        Duration pause = pause();
        nextTick = checked + pause.toNanos();
        return pause;
    }

    /**
     * Silence grows no faster than time, so no check is needed before the timeout can expire. The pause ends
     * {@link #STOPPED} before that: a suspension that hides in it cannot make the primary seem silent.
     */
    private Duration pause() {
        try {
            Duration rest = timeout.get().minus(STOPPED).minus(electorate.silence());
            return rest.compareTo(TICK) > 0 ? rest : TICK;
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot tell for how long the primary has been silent", e);
            return TICK;
        }
    }

    private void standIfSilent() throws IOException {
        Optional<BrokerId> followed = electorate.primary().filter(leader -> !leader.equals(self));
        if (followed.isEmpty()) {
            return;
        }
        BrokerId primary = followed.get();
        Duration silence = electorate.silence();
        if (silence.compareTo(timeout.get()) < 0 || !follows(primary)) {
            return;
        }
        boolean isItsTurn = silence.compareTo(longTimeout(timeout.get())) >= 0 || isFirst(primary);
        if (isItsTurn) {
            standIfGranted(primary, electorate.voters());
        }
    }

    private void standIfGranted(BrokerId primary, List<BrokerId> voters) throws IOException {
        Set<BrokerId> willing = electorate.willing(survivors(voters, primary));
        if (1 + willing.size() > voters.size() / 2 && follows(primary)) {
            LOG.info("standing for election, the primary broker={} is silent; pre-votes from: {}", primary, willing);
            electorate.stand(primary);
        }
    }

    private List<BrokerId> survivors(List<BrokerId> voters, BrokerId primary) {
        return voters.stream()
                .filter(other -> !other.equals(self) && !other.equals(primary))
                .toList();
    }

    private static void attempt(Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            // Happens also while this broker starts and ends.
            LOG.debug("cannot stand for election; the election timeout decides", e);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private boolean follows(BrokerId broker) {
        return !broker.equals(self)
                && electorate.primary().equals(Optional.of(broker))
                && electorate.voters().contains(self);
    }
}
