package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Linearizable reads: one confirmation of the primary's leadership serves every read that waited when it began. A
 * secondary asks the primary for its read index, waits until it has applied that entry, and answers from its own state.
 * Thread-safe.
 */
public final class LinearizableReads {

    /** Maximum number of waiting reads; further ones are refused. */
    private static final int LIMIT = 65_536;

    /**
     * A confirmation that takes longer depends on a broker that is down or cut off, and is tried again. This limit does
     * not apply to the time until a lagging broker catches up: a new question would only raise the index that it has to
     * reach.
     */
    private static final long ROUND_NANOS = 1_000_000_000L;

    private final Consensus consensus;
    private final Replica replica;
    private final Function<BrokerId, Optional<Peer>> peers;
    private final PeerLink link;
    private final Executor replies;
    private final Runnable requestTick;

    private final Deque<WaitingRead> waiting = new ArrayDeque<>();
    /** Lasts from the beginning of its confirmation until its reads are answered. Later reads share the next round. */
    private Optional<Round> current = Optional.empty();
    /** Whether a thread is about to begin a round. */
    private final AtomicBoolean isStartDue = new AtomicBoolean();
    /**
     * Set after a failed confirmation: until the next tick another one would probably fail, too, and delay every
     * waiting read.
     */
    private boolean isPausing;

    private boolean closed;

    private volatile Supplier<CompletionStage<Void>> gate = () -> CompletableFuture.completedFuture(null);

    public LinearizableReads(
            Consensus consensus,
            Replica replica,
            Function<BrokerId, Optional<Peer>> peers,
            PeerLink link,
            Background background) {
        this.consensus = consensus;
        this.replica = replica;
        this.peers = peers;
        this.link = link;
        this.replies = background.executor();
        this.requestTick = background.requestTick();
    }

    /** From now on linearizable reads also wait for a stage, which is requested when this broker has caught up. */
    public void holdUntil(Supplier<CompletionStage<Void>> open) {
        gate = open;
    }

    /** Reads that share one confirmation; compared by identity. */
    private static final class Round {
        private final List<WaitingRead> reads;
        private final Deadline deadline;
        /** Whether the read index is known. */
        private volatile boolean confirmed;
        /** Threads that have yet to answer reads of this round; 0 before the first begins to. */
        private final AtomicInteger answering = new AtomicInteger();

        Round(List<WaitingRead> reads, Deadline deadline) {
            this.reads = reads;
            this.deadline = deadline;
        }

        boolean onlyHere() {
            return reads.stream().anyMatch(WaitingRead::onlyHere);
        }
    }

    /** As {@link io.usher.node.replication.ReplicatedBroker#read}. */
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        CompletableFuture<ReadResult<T>> answer = new CompletableFuture<>();
        begin(freshness, waitingRead(deadline, query, answer), this::startRound);
        return answer;
    }

    /** As {@link io.usher.node.replication.ReplicatedBroker#readOn}. */
    public <T> CompletionStage<ReadResult<T>> readOn(
            Executor thread, Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        CompletableFuture<ReadResult<T>> answer = new CompletableFuture<>();
        // The thread may serve other calls: it must not wait until an entry has been applied.
        LongConsumer action = index -> replica.tryRead(query)
                .ifPresentOrElse(
                        answer::complete,
                        () -> replies.execute(
                                () -> waitingRead(deadline, query, answer).run(index)));
        begin(
                freshness,
                new WaitingRead(thread, deadline, false, action, answer),
                () -> startRoundAfterOthersOf(thread));
        return answer;
    }

    private <T> WaitingRead waitingRead(
            Deadline deadline, Function<BrokerView, T> query, CompletableFuture<ReadResult<T>> answer) {
        return new WaitingRead(replies, deadline, false, index -> answer.complete(replica.read(query)), answer);
    }

    private void begin(Freshness freshness, WaitingRead read, Runnable confirmation) {
        if (freshness == Freshness.STALE) {
            read.run(replica.appliedIndex());
        } else {
            enter(read);
            confirmation.run();
        }
    }

    /** As {@link io.usher.node.replication.PeerEndpoint#readIndex}: only while this broker leads. */
    public CompletionStage<Long> readIndex(Deadline deadline) {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        enter(new WaitingRead(replies, deadline, true, answer::complete, answer));
        startRound();
        return answer;
    }

    private synchronized void enter(WaitingRead read) {
        if (closed) {
            refuseAsClosed(read);
        } else if (waiting.size() < LIMIT) {
            waiting.add(read);
            requestTick.run();
        } else {
            read.fail(Meaning.OVERLOADED, "too many reads are waiting (limit " + LIMIT + "); try again later");
        }
    }

    /** Starts the round after the thread's other pending calls, so that their reads share it. */
    private void startRoundAfterOthersOf(Executor thread) {
        if (present().isEmpty() && isStartDue.compareAndSet(false, true)) {
            thread.execute(() -> {
                isStartDue.set(false);
                startRound();
            });
        }
    }

    private void startRound() {
        if (isPausing()) {
            return;
        }
        refuseOnlyHere();
        Round round;
        synchronized (this) {
            if (current.isPresent() || waiting.isEmpty()) {
                return;
            }
            round = new Round(new ArrayList<>(waiting), new Deadline(System.nanoTime() + ROUND_NANOS));
            waiting.clear();
            current = Optional.of(round);
        }
        confirm(round).whenComplete((index, failure) -> {
            if (failure == null) {
                round.confirmed = true;
                replica.whenApplied(index).thenCompose(applied -> gate.get()).thenRun(() -> answer(round, index));
            } else {
                replies.execute(() -> abandon(round));
            }
        });
    }

    private CompletionStage<Long> confirm(Round round) {
        if (consensus.leading() || round.onlyHere()) {
            return consensus.confirm(round.deadline);
        }
        Optional<Peer> primary = consensus.primary().flatMap(peers);
        return primary.isPresent()
                ? link.readIndex(primary.get(), round.deadline)
                : CompletableFuture.failedFuture(
                        new ReplicationException(Meaning.NO_PRIMARY, "this broker knows of no primary"));
    }

    private void answer(Round round, long index) {
        if (present().filter(now -> now == round).isEmpty()) {
            return;
        }
        Map<Executor, List<WaitingRead>> byThread =
                round.reads.stream().collect(Collectors.groupingBy(WaitingRead::thread));
        round.answering.set(byThread.size());
        byThread.forEach((thread, reads) -> thread.execute(() -> {
            reads.forEach(read -> read.run(index));
            if (round.answering.decrementAndGet() == 0 && leave(round)) {
                startRound();
            }
        }));
    }

    /** Puts the reads of a round back, to be tried again at the next tick or with the next primary. */
    private void abandon(Round round) {
        synchronized (this) {
            if (!leave(round)) {
                return;
            }
            waiting.addAll(round.reads);
            isPausing = true;
        }
        refuseOnlyHere();
    }

    /**
     * A read index that another broker requested from this one as the primary must not be requested from a third: the
     * request could go round in circles.
     */
    private void refuseOnlyHere() {
        if (consensus.leading()) {
            return;
        }
        List<WaitingRead> refused = new ArrayList<>();
        synchronized (this) {
            waiting.removeIf(read -> read.onlyHere() && refused.add(read));
        }
        refused.forEach(read -> read.fail(Meaning.NO_PRIMARY, "this broker is not the primary"));
    }

    private synchronized boolean leave(Round round) {
        if (current.isEmpty() || current.get() != round) {
            return false;
        }
        current = Optional.empty();
        return true;
    }

    /** The site has a new primary: open questions go to it. */
    public void primaryChanged() {
        present().ifPresent(this::abandon);
        goOn();
    }

    private void goOn() {
        synchronized (this) {
            isPausing = false;
        }
        startRound();
    }

    /** Retries, ends expired reads, and gives up slow confirmations. Requests the next tick while any read waits. */
    public void tick() {
        present().filter(round -> round.answering.get() > 0).ifPresent(this::leave);
        present().filter(round -> !round.confirmed && round.deadline.isOver()).ifPresent(this::abandon);
        List<WaitingRead> overdue = new ArrayList<>();
        boolean isBehind;
        synchronized (this) {
            isBehind = current.filter(round -> round.confirmed).isPresent();
            waiting.removeIf(read -> read.isOverdue() && overdue.add(read));
            current.ifPresent(round ->
                    round.reads.stream().filter(WaitingRead::isUnansweredInTime).forEach(overdue::add));
        }
        if (!overdue.isEmpty()) {
            replies.execute(() -> overdue.forEach(read -> refuseAsOverdue(read, isBehind)));
        }
        goOn();
        if (isBusy()) {
            requestTick.run();
        }
    }

    private synchronized boolean isBusy() {
        return current.isPresent() || !waiting.isEmpty() || isPausing;
    }

    private static void refuseAsOverdue(WaitingRead read, boolean isBehind) {
        if (isBehind) {
            read.fail(
                    Meaning.NOT_READY,
                    "this broker is behind the primary and did not catch up before the deadline; try another broker");
        } else {
            read.fail(Meaning.NO_PRIMARY, "no primary confirmed its leadership before the deadline");
        }
    }

    /** Accepts no more reads, and fails waiting ones. */
    public void close() {
        List<WaitingRead> unserved = new ArrayList<>();
        synchronized (this) {
            closed = true;
            unserved.addAll(waiting);
            waiting.clear();
            current.ifPresent(round -> unserved.addAll(round.reads));
            current = Optional.empty();
        }
        unserved.forEach(LinearizableReads::refuseAsClosed);
    }

    private static void refuseAsClosed(WaitingRead read) {
        read.fail(Meaning.NOT_READY, "this broker is shutting down; ask another one");
    }

    private synchronized boolean isPausing() {
        return isPausing;
    }

    private synchronized Optional<Round> present() {
        return current;
    }
}
