package io.usher.node.replication.ratisfixes;

import io.usher.core.model.broker.BrokerId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reopens the connections to brokers that were unreachable. TCP repeats lost packets after pauses that double, and
 * Ratis 3.3 waits for that: after an outage a connection would stay silent for as long again, and one that a firewall
 * has forgotten would stay silent for a quarter of an hour. Thread-safe.
 *
 * <p>Reproduced by {@code PartitionIT}. Remove when Ratis detects a silent connection within seconds, for example with
 * keepalive pings, and reconnects as soon as the peer is reachable.
 */
public final class LostContacts {

    public static final Duration TICK = Duration.ofMillis(200);

    /**
     * A broker that is silent in Raft and answers other calls may be busy, for instance with a snapshot. It gets this
     * many times the usual limit, then twice as much and so on, before its connections are treated as dead all the
     * same.
     */
    private static final int TIMEOUT_FACTOR = 5;

    private final Duration limit;
    private final Supplier<Map<BrokerId, Duration>> heard;
    private final Line line;
    private final Set<BrokerId> asked = ConcurrentHashMap.newKeySet();
    /** Brokers that did not answer any call. */
    private final Set<BrokerId> lost = ConcurrentHashMap.newKeySet();
    /** Silent brokers whose grace period has expired. */
    private final Set<BrokerId> unresponsive = ConcurrentHashMap.newKeySet();
    /** For each broker the time of the latest question that it has answered. */
    private final Map<BrokerId, Long> answers = new ConcurrentHashMap<>();
    /** When the grace period of each silent broker ends, counted from its last contact. */
    private final Map<BrokerId, Duration> timeouts = new ConcurrentHashMap<>();

    /** Calls other brokers. */
    public interface Line {

        /** Asks for a sign of life beside Raft, within a second. The result is reported to the methods below. */
        CompletionStage<?> ask(BrokerId broker);

        /** Reopens the Raft connections. */
        void reopen(BrokerId broker);
    }

    /**
     * No broker is lost yet.
     *
     * @param limit after which a broker without contact counts as silent
     * @param heard time since the last contact with each broker that this one should hear permanently
     */
    public LostContacts(Duration limit, Supplier<Map<BrokerId, Duration>> heard, Line line) {
        this.limit = limit;
        this.heard = heard;
        this.line = line;
    }

    /** Asks silent brokers, and lost ones until they answer. */
    public void tick() {
        Map<BrokerId, Duration> contacts = heard.get();
        lost.retainAll(contacts.keySet());
        unresponsive.retainAll(contacts.keySet());
        timeouts.keySet().retainAll(contacts.keySet());
        contacts.forEach((broker, ago) -> {
            boolean isSilent = ago.compareTo(limit) >= 0;
            if (!isSilent) {
                timeouts.remove(broker);
                unresponsive.remove(broker);
            } else if (ago.compareTo(timeouts.getOrDefault(broker, limit.multipliedBy(TIMEOUT_FACTOR))) >= 0) {
                timeouts.put(broker, ago.multipliedBy(2));
                unresponsive.add(broker);
            }
            boolean isDoubtful = isSilent || lost.contains(broker);
            if (isDoubtful && asked.add(broker)) {
                ask(broker);
            }
        });
    }

    private void ask(BrokerId broker) {
        try {
            line.ask(broker).whenComplete((answer, failure) -> asked.remove(broker));
        } catch (RuntimeException e) {
            // Otherwise this broker would never be asked again.
            asked.remove(broker);
            throw e;
        }
    }

    /**
     * A broker has answered.
     *
     * @param asked when the question was sent, as {@link System#nanoTime}
     */
    public void answered(BrokerId broker, long asked) {
        answers.merge(broker, asked, (latest, other) -> other - latest > 0 ? other : latest);
        boolean wasLost = lost.remove(broker);
        if (unresponsive.remove(broker) || wasLost) {
            line.reopen(broker);
        }
    }

    /**
     * A broker sent nothing at all in time. A refused connection does not count: its machine is reachable.
     *
     * @param asked when the question was sent, as {@link System#nanoTime}; a question may have been lost with its
     *     connection long before the broker answered another one
     */
    public void unanswered(BrokerId broker, long asked) {
        Long latest = answers.get(broker);
        if (latest == null || asked - latest > 0) {
            lost.add(broker);
        }
    }
}
