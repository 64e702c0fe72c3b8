package io.usher.node.replication.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.ExpireLeases;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LogObserver;
import io.usher.node.replication.OutcomeListener;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.codec.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class LinearizableReadsTest {

    private static final Deadline SOON = Deadline.after(Duration.ofMinutes(1));
    private static final Peer PRIMARY = new Peer(new BrokerId("b1"), "127.0.0.1:1", "127.0.0.1:2");

    private static final Duration LONGER_THAN_A_ROUND = Duration.ofMillis(1_200);

    private final FakeConsensus consensus = new FakeConsensus();
    private final AtomicBoolean isTickRequested = new AtomicBoolean();
    private final FakeLink link = new FakeLink();
    private final Replica replica = new Replica(OutcomeListener.NONE);
    private final LinearizableReads reads = new LinearizableReads(
            consensus,
            replica,
            id -> Optional.of(PRIMARY),
            link,
            new Background(Runnable::run, () -> isTickRequested.set(true)));

    /** As the timer of a broker, which ticks only on request. */
    private void tick() {
        if (isTickRequested.getAndSet(false)) {
            reads.tick();
        }
    }

    private CompletableFuture<ReadResult<Long>> read(Freshness freshness, Deadline deadline) {
        return reads.read(freshness, deadline, view -> view.applied().index()).toCompletableFuture();
    }

    private void apply(long index) {
        Proposal proposal = new Proposal(Optional.empty(), new ExpireLeases(1));
        replica.apply(new Replica.Position(1, index), new LogEntryCodec.Entry(new LogTime(index), List.of(proposal)));
    }

    @Test
    void readsStaleWithoutAskingAnybody() {
        apply(4);
        consensus.follow(Optional.empty());
        assertThat(read(Freshness.STALE, SOON).join().value()).isEqualTo(4);
        assertThat(consensus.confirmations()).isEmpty();
    }

    @Test
    void requestsTicksOnlyWhileAReadWaits() {
        var _ = read(Freshness.LINEARIZABLE, SOON);
        tick();
        assertThat(isTickRequested).isTrue();

        consensus.confirmations().get(0).complete(replica.appliedIndex());
        tick();

        assertThat(isTickRequested).isFalse();
    }

    @Test
    void servesEveryReadThatWaitedWithOneConfirmation() {
        apply(4);
        CompletableFuture<ReadResult<Long>> first = read(Freshness.LINEARIZABLE, SOON);
        CompletableFuture<ReadResult<Long>> second = read(Freshness.LINEARIZABLE, SOON);
        CompletableFuture<ReadResult<Long>> third = read(Freshness.LINEARIZABLE, SOON);
        assertThat(consensus.confirmations()).hasSize(1);
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        assertThat(first).isCompleted();
        assertThat(second).as("came after the confirmation had begun").isNotDone();
        assertThat(consensus.confirmations()).hasSize(2);
        consensus.confirmations().get(1).complete(replica.appliedIndex());
        assertThat(second.join().value()).isEqualTo(4);
        assertThat(third).isCompleted();
    }

    @Test
    void readsThatComeWhileOthersAreAnsweredShareTheNextConfirmation() {
        List<CompletableFuture<ReadResult<Long>>> later = new ArrayList<>();
        List<Integer> confirmations = new ArrayList<>();
        reads.read(Freshness.LINEARIZABLE, SOON, view -> {
            later.add(read(Freshness.LINEARIZABLE, SOON));
            later.add(read(Freshness.LINEARIZABLE, SOON));
            return confirmations.add(consensus.confirmations().size());
        });
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        assertThat(confirmations).as("begun before all were answered").containsExactly(1);
        assertThat(consensus.confirmations()).hasSize(2);
        consensus.confirmations().get(1).complete(replica.appliedIndex());
        assertThat(later).allMatch(CompletableFuture::isDone);
    }

    @Test
    void answersOnTheChosenThreadsBeforeItConfirmsAgain() {
        List<Runnable> one = new ArrayList<>();
        List<Runnable> other = new ArrayList<>();
        Executor first = one::add;
        Executor second = other::add;
        var alone = readOn(first);
        one.remove(0).run();
        var together = List.of(readOn(first), readOn(first));
        var elsewhere = readOn(second);
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        assertThat(alone).isNotDone();
        one.remove(0).run();
        assertThat(alone).isCompleted();

        consensus.confirmations().get(1).complete(replica.appliedIndex());
        var next = readOn(second);
        assertThat(one).as("tasks for two reads").hasSize(1);
        one.remove(0).run();
        assertThat(together).allMatch(CompletableFuture::isDone);
        assertThat(elsewhere).isNotDone();
        assertThat(consensus.confirmations()).as("while others are answered").hasSize(2);
        other.remove(0).run();
        assertThat(elsewhere).isCompleted();
        assertThat(consensus.confirmations()).hasSize(3);
        assertThat(next).isNotDone();
    }

    @Test
    void readsThatAThreadHasReceivedTogetherShareAConfirmation() {
        List<Runnable> tasks = new ArrayList<>();
        Executor thread = tasks::add;
        var received = List.of(readOn(thread), readOn(thread), readOn(thread));
        assertThat(consensus.confirmations()).as("while there may be more").isEmpty();
        assertThat(tasks).hasSize(1);
        tasks.remove(0).run();
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        tasks.remove(0).run();
        assertThat(received).allMatch(CompletableFuture::isDone);
        assertThat(consensus.confirmations()).hasSize(1);
    }

    @Test
    void asksForNoConfirmationBetweenOneThatFailedAndTheNextTick() {
        var unusedFirst = readOn(Runnable::run);
        consensus.confirmations().get(0).completeExceptionally(new IllegalStateException("no majority"));
        var unusedSecond = readOn(Runnable::run);
        assertThat(consensus.confirmations()).hasSize(1);
        tick();
        assertThat(consensus.confirmations()).hasSize(2);
    }

    /** The thread of a connection has others to serve. */
    @Test
    void keepsNoChosenThreadWaitingWhileAnEntryIsApplied() {
        ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
        List<Runnable> replies = new ArrayList<>();
        LinearizableReads busy = new LinearizableReads(
                consensus,
                new Replica(OutcomeListener.NONE, LogObserver.NONE, lock),
                id -> Optional.of(PRIMARY),
                link,
                new Background(replies::add, () -> {}));
        CompletableFuture<ReadResult<Long>> answer;
        lock.writeLock().lock();
        try {
            answer = CompletableFuture.supplyAsync(
                            () -> busy.readOn(Runnable::run, Freshness.STALE, SOON, LinearizableReadsTest::index))
                    .orTimeout(10, TimeUnit.SECONDS)
                    .join()
                    .toCompletableFuture();
        } finally {
            lock.writeLock().unlock();
        }
        assertThat(answer).isNotDone();
        replies.remove(0).run();
        assertThat(answer).isCompleted();
    }

    private static long index(BrokerView view) {
        return view.applied().index();
    }

    private CompletableFuture<ReadResult<Long>> readOn(Executor thread) {
        return reads.readOn(
                        thread,
                        Freshness.LINEARIZABLE,
                        SOON,
                        view -> view.applied().index())
                .toCompletableFuture();
    }

    @Test
    void aSlowAnswerHoldsUpNobodyForLong() {
        List<Integer> confirmations = new ArrayList<>();
        reads.read(Freshness.LINEARIZABLE, SOON, view -> {
            var _ = read(Freshness.LINEARIZABLE, SOON);
            tick();
            return confirmations.add(consensus.confirmations().size());
        });
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        assertThat(confirmations).containsExactly(2);
    }

    @Test
    void waitsOnASecondaryUntilItIsWhereThePrimaryWas() {
        consensus.follow(Optional.of(PRIMARY.id()));
        CompletableFuture<ReadResult<Long>> answer = read(Freshness.LINEARIZABLE, SOON);
        link.readIndexes().get(0).complete(6L);
        apply(5);
        assertThat(answer).isNotDone();
        apply(6);
        assertThat(answer.join().value()).isEqualTo(6);
    }

    /** It would be told of a later place each time, and never be there. */
    @Test
    void doesNotAskAgainWhileItIsBehind() {
        consensus.follow(Optional.of(PRIMARY.id()));
        CompletableFuture<ReadResult<Long>> answer = read(Freshness.LINEARIZABLE, SOON);
        link.readIndexes().get(0).complete(6L);
        CompletableFuture<ReadResult<Long>> hasty = read(Freshness.LINEARIZABLE, Deadline.after(LONGER_THAN_A_ROUND));
        Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
            tick();
            return hasty.isDone();
        });
        assertThatThrownBy(hasty::join)
                .cause()
                .isInstanceOfSatisfying(
                        ReplicationException.class,
                        failure -> assertThat(failure.meaning()).isEqualTo(Meaning.NOT_READY));
        assertThat(link.readIndexes()).hasSize(1);
        apply(6);
        assertThat(answer.join().value()).isEqualTo(6);
    }

    @Test
    void asksTheNewPrimaryWhenTheOldOneHangs() {
        consensus.follow(Optional.of(PRIMARY.id()));
        CompletableFuture<ReadResult<Long>> answer = read(Freshness.LINEARIZABLE, SOON);
        consensus.lead(2);
        reads.primaryChanged();
        link.readIndexes().get(0).complete(0L);
        assertThat(answer).as("answered by the old primary").isNotDone();
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        assertThat(answer).isCompleted();
    }

    @Test
    void triesAgainUntilItsDeadlineAndSaysThatNobodyLed() {
        consensus.follow(Optional.empty());
        CompletableFuture<ReadResult<Long>> answer =
                read(Freshness.LINEARIZABLE, Deadline.after(Duration.ofMillis(300)));
        Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
            tick();
            return answer.isDone();
        });
        assertThatThrownBy(answer::join)
                .cause()
                .isInstanceOfSatisfying(
                        ReplicationException.class,
                        failure -> assertThat(failure.meaning()).isEqualTo(Meaning.NO_PRIMARY));
    }

    @Test
    void givesNoReadIndexWithoutTheLead() {
        consensus.follow(Optional.of(PRIMARY.id()));
        CompletableFuture<Long> index = reads.readIndex(SOON).toCompletableFuture();
        assertThat(index).isCompletedExceptionally();
        assertThat(link.readIndexes())
                .as("questions passed on to a third broker")
                .isEmpty();
    }

    @Test
    void tellsAFailingQueryToItsCallerAlone() {
        CompletableFuture<ReadResult<Object>> failing = reads.read(
                        Freshness.LINEARIZABLE, SOON, LinearizableReadsTest::fail)
                .toCompletableFuture();
        CompletableFuture<ReadResult<Long>> good = read(Freshness.LINEARIZABLE, SOON);
        consensus.confirmations().get(0).complete(replica.appliedIndex());
        consensus.confirmations().get(1).complete(replica.appliedIndex());
        assertThatThrownBy(failing::join).hasMessageContaining("bad query");
        assertThat(good).isCompleted();
    }

    private static Object fail(BrokerView view) {
        throw new IllegalArgumentException("bad query at " + view.applied());
    }
}
