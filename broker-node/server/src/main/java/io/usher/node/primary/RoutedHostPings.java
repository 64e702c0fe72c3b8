package io.usher.node.primary;

import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends each ping to the primary, this broker or another, and again after an election, until it is answered or its
 * deadline passes. Pings that arrive during a call to another broker share the next call. Thread-safe.
 */
public final class RoutedHostPings implements HostPings {

    /** Pings in flight at a time; one for each agent that uses this broker. */
    static final int MAX_UNDER_WAY = 20_000;

    private static final Duration PAUSE = Duration.ofMillis(50);
    /** A primary whose machine died sends nothing at all, and another one leads soon. */
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(500);
    /** The time that a busy primary may need, which has to confirm first that it still leads. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(4);

    private record PendingPing(HostPing ping, Deadline deadline, CompletableFuture<PingAnswer> answer) {}

    private final PrimaryDuties here;
    private final PingLink elsewhere;
    private final Executor later;
    private List<PendingPing> waiting = new ArrayList<>();
    private boolean calling;
    private Duration timeout = MIN_TIMEOUT;

    /**
     * Handles the pings of the agents that use this broker.
     *
     * @param threads retry pings after a pause
     */
    public RoutedHostPings(PrimaryDuties here, PingLink elsewhere, Executor threads) {
        this.here = here;
        this.elsewhere = elsewhere;
        this.later = CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, threads);
    }

    @Override
    public CompletionStage<PingAnswer> ping(HostPing ping, Deadline deadline) {
        CompletableFuture<PingAnswer> answer = new CompletableFuture<>();
        route(new PendingPing(ping, deadline, answer));
        return answer;
    }

    private void route(PendingPing one) {
        if (one.deadline().isOver()) {
            one.answer()
                    .completeExceptionally(new ReplicationException(
                            Meaning.NO_PRIMARY, "no broker answered the ping as the primary in time"));
        } else if (here.onDuty()) {
            here.ping(one.ping(), one.deadline()).whenComplete((answer, failure) -> finish(one, answer, failure));
        } else {
            enqueue(one);
        }
    }

    private void enqueue(PendingPing one) {
        synchronized (this) {
            if (waiting.size() >= MAX_UNDER_WAY) {
                one.answer()
                        .completeExceptionally(new ReplicationException(
                                Meaning.OVERLOADED, MAX_UNDER_WAY + " pings are on their way to the primary"));
                return;
            }
            waiting.add(one);
        }
        callNext();
    }

    private void callNext() {
        List<PendingPing> batch;
        Deadline end;
        synchronized (this) {
            if (calling || waiting.isEmpty()) {
                return;
            }
            calling = true;
            int size = Math.min(waiting.size(), PingLink.MAX_PINGS);
            batch = new ArrayList<>(waiting.subList(0, size));
            waiting = new ArrayList<>(waiting.subList(size, waiting.size()));
            end = Deadline.after(timeout);
        }
        elsewhere.pass(batch.stream().map(PendingPing::ping).toList(), end).whenComplete((answers, failure) -> {
            synchronized (this) {
                calling = false;
                // Timeouts have millisecond precision, and may fire a little early.
                boolean wasLate = end.remaining().compareTo(PAUSE) < 0;
                timeout = nextTimeout(failure == null, wasLate);
            }
            for (int i = 0; i < batch.size(); i++) {
                if (failure == null) {
                    batch.get(i).answer().complete(answers.get(i));
                } else {
                    retry(batch.get(i));
                }
            }
            callNext();
        });
    }

    private Duration nextTimeout(boolean isAnswered, boolean wasLate) {
        if (isAnswered) {
            return MIN_TIMEOUT;
        }
        Duration longer = timeout.multipliedBy(2);
        return wasLate && longer.compareTo(MAX_TIMEOUT) <= 0 ? longer : timeout;
    }

    private void finish(PendingPing one, @Nullable PingAnswer answer, @Nullable Throwable failure) {
        if (answer != null) {
            one.answer().complete(answer);
        } else if (isNotPrimary(failure)) {
            retry(one);
        } else if (failure != null) {
            one.answer().completeExceptionally(failure);
        }
    }

    /** A ping is harmless to repeat, whatever the result of the last attempt. */
    private void retry(PendingPing one) {
        later.execute(() -> route(one));
    }

    private static boolean isNotPrimary(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof ReplicationException replication && replication.meaning() == Meaning.NO_PRIMARY;
    }
}
