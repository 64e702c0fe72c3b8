package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.ratisfixes.LostContacts;
import io.usher.node.replication.ratisfixes.VoteConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Raft connections to the other brokers usable after network failures, which Ratis 3.3 leaves to TCP and to
 * the growing pauses of gRPC. Runs {@link LostContacts}, {@link VoteConnections} and {@link Reconnector}, and can go
 * with the last of them. Thread-safe.
 */
final class PeerConnections {

    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(200);
    private static final Duration MIN_SILENCE = Duration.ofSeconds(1);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final BrokerId self;
    /**
     * After this time without contact a broker counts as silent: the heartbeat interval is half of an election timeout.
     */
    private final Duration silence;

    private final RaftNode node;
    private final RatisConsensus consensus;
    private final GroupView members;
    private final BiFunction<Peer, Deadline, CompletionStage<Long>> terms;
    private final LostContacts contacts;
    /** The generation of the certificates with which the connections were made. */
    private final AtomicInteger connected;

    /**
     * @param terms asks another broker for its current term, beside Raft, and reports the answer to {@link #observe}
     */
    PeerConnections(
            ReplicationSettings settings,
            RaftNode node,
            RatisConsensus consensus,
            GroupView members,
            BiFunction<Peer, Deadline, CompletionStage<Long>> terms) {
        this.self = settings.group().self();
        Duration min = settings.election().min();
        this.silence = min.compareTo(MIN_SILENCE) > 0 ? min : MIN_SILENCE;
        this.node = node;
        this.consensus = consensus;
        this.members = members;
        this.terms = terms;
        this.contacts = new LostContacts(silence, this::heard, line());
        this.connected = new AtomicInteger(node.certificates().generation());
    }

    /** Starts the periodic tasks, which run until the threads end. */
    void begin(ReplicationThreads threads) {
        Reconnector reconnector = new Reconnector(
                () -> consensus.primary().isPresent(), () -> others().forEach(this::reconnect), System::nanoTime);
        threads.repeat(reconnector::tick, RECONNECT_INTERVAL);
        threads.repeat(new VoteConnections(this::otherVoters, node.voteLine())::tick, VoteConnections.TICK);
        threads.repeat(this::checkLostContacts, LostContacts.TICK);
    }

    private void checkLostContacts() {
        try {
            contacts.tick();
            followRotation();
        } catch (RuntimeException e) {
            // An exception would cancel the periodic task, and the next run starts afresh anyway.
            LOG.warn("cannot check for lost brokers", e);
        }
    }

    /** The streams of Ratis never end by themselves, and are refused once the CA of their certificate is replaced. */
    private void followRotation() {
        int present = node.certificates().generation();
        if (connected.getAndSet(present) != present) {
            others().forEach(node::reopen);
        }
    }

    /** Records whether another broker answers. */
    <T> CompletionStage<T> observe(BrokerId other, CompletionStage<T> answer) {
        long asked = System.nanoTime();
        return answer.whenComplete((given, failure) -> {
            if (failure == null) {
                contacts.answered(other, asked);
            } else if (hasExpired(failure)) {
                contacts.unanswered(other, asked);
            }
        });
    }

    private static boolean hasExpired(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ReplicationException known && known.meaning() == Meaning.EXPIRED;
    }

    private LostContacts.Line line() {
        return new LostContacts.Line() {
            @Override
            public CompletionStage<?> ask(BrokerId broker) {
                return members.find(broker)
                        .map(peer -> terms.apply(peer, Deadline.after(ANSWER_LIMIT)))
                        .orElseGet(() -> CompletableFuture.failedFuture(
                                new ReplicationException(Meaning.NOT_READY, broker + " has left the group")));
            }

            @Override
            public void reopen(BrokerId broker) {
                LOG.info("broker={} can be reached again", broker);
                node.reopen(broker);
            }
        };
    }

    /**
     * The time since the last contact with each broker that this one should hear permanently: its secondaries, or the
     * primary. Without a primary all others count as silent.
     */
    private Map<BrokerId, Duration> heard() {
        Map<BrokerId, Duration> heard = new HashMap<>();
        if (consensus.primary().isEmpty()) {
            others().forEach(other -> heard.put(other, silence));
            return heard;
        }
        try {
            StatusReader.contacts(node.division().getInfo().getRoleInfoProto())
                    .forEach((id, ago) -> heard.put(new BrokerId(id), ago));
        } catch (IOException e) {
            LOG.debug("replication has ended", e);
        }
        return heard;
    }

    private List<BrokerId> others() {
        return members.now().all().stream()
                .map(Peer::id)
                .filter(id -> !id.equals(self))
                .toList();
    }

    /** The voters whose votes this broker would need; empty while it leads, has no vote, or knows no primary. */
    private List<BrokerId> otherVoters() {
        boolean follows = consensus.primary().isPresent() && !consensus.leading();
        return follows && members.now().isVoter(self)
                ? members.now().voters().stream()
                        .map(Peer::id)
                        .filter(id -> !id.equals(self))
                        .toList()
                : List.of();
    }

    private void reconnect(BrokerId other) {
        try {
            node.reconnect(other);
        } catch (RuntimeException e) {
            LOG.warn("cannot reopen the connections to broker={}", other, e);
        }
    }
}
