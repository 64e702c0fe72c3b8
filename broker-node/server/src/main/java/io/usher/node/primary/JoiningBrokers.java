package io.usher.node.primary;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Brokers that wait to be added, as they announced themselves to this broker. They repeat the announcement, so it is
 * not stored in the log, and a broker that falls silent is forgotten. Thread-safe.
 */
public final class JoiningBrokers {

    /** A waiting broker announces itself every second. */
    private static final Duration SILENCE = Duration.ofSeconds(6);

    /** More than an administrator adds at a time. */
    private static final int MAX = 64;

    private final NanoClock clock;
    private final Map<BrokerId, Heard> waiting = new TreeMap<>();

    private record Heard(JoiningBroker joiner, long nanos) {}

    /**
     * A broker that waits.
     *
     * @param apiAddress where its API is reached, host:port
     * @param version of its software
     * @param highest feature level that it supports
     */
    public record JoiningBroker(Peer peer, String apiAddress, String version, FeatureLevel highest) {}

    /** No broker waits yet. */
    public JoiningBrokers() {
        this(NanoClock.SYSTEM);
    }

    JoiningBrokers(NanoClock clock) {
        this.clock = clock;
    }

    /** Records a waiting broker, unless there are already too many. */
    public synchronized void heard(JoiningBroker joiner) {
        forgetSilent();
        BrokerId id = joiner.peer().id();
        if (waiting.size() < MAX || waiting.containsKey(id)) {
            waiting.put(id, new Heard(joiner, clock.nanoTime()));
        }
    }

    /** The waiting broker of this id. */
    public synchronized Optional<JoiningBroker> find(BrokerId id) {
        forgetSilent();
        return Optional.ofNullable(waiting.get(id)).map(Heard::joiner);
    }

    /** All waiting brokers, in order of id. */
    public synchronized List<JoiningBroker> all() {
        forgetSilent();
        return waiting.values().stream().map(Heard::joiner).toList();
    }

    private void forgetSilent() {
        long now = clock.nanoTime();
        waiting.values().removeIf(heard -> now - heard.nanos() > SILENCE.toNanos());
    }
}
