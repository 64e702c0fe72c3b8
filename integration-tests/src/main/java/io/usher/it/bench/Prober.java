package io.usher.it.bench;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.usher.node.process.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends writes without waiting for each other's answers. One without an answer is repeated at another broker with the
 * same request id, as every client should do, until its deadline. Thread-safe.
 */
public final class Prober implements AutoCloseable {

    /** The broker that gets a probe first. */
    public enum First {
        /** The broker that answered last, like a client with only one connection. */
        PREFERRED,
        /**
         * Each broker in turn, like many clients together, so that the result shows the site and not the timeout of one
         * client.
         */
        IN_TURN
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofMillis(5);

    private final ProbeTarget site;
    private final Duration limit;
    private final First first;
    private final List<ManagedChannel> brokers;
    private final AtomicInteger preferred = new AtomicInteger();
    private final ConcurrentSkipListSet<Long> answers = new ConcurrentSkipListSet<>();
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong askedAgain = new AtomicLong();
    private final Phaser open = new Phaser(1);
    private volatile boolean closed;
    private final ScheduledExecutorService clock = DaemonThreads.timer("prober");

    /** @param limit how long a probe is repeated */
    public Prober(ProbeTarget site, Duration limit, First first) {
        this.site = site;
        this.limit = limit;
        this.first = first;
        this.brokers = site.addresses().stream().map(site::connect).toList();
    }

    /** Sends the next probes to this member first. */
    void prefer(String address) {
        preferred.set(site.addresses().indexOf(address));
    }

    /** Starts one more probe. */
    public void probe() {
        probe(() -> {});
    }

    /** Starts so many probes at once, and another one for each answer, until all have been started. */
    public void keepOpen(int atOnce, int all) {
        AtomicInteger left = new AtomicInteger(all);
        for (int i = 0; i < atOnce; i++) {
            probeNext(left);
        }
    }

    private void probeNext(AtomicInteger left) {
        if (!closed && left.getAndDecrement() > 0) {
            probe(() -> probeNext(left));
        }
    }

    private void probe(Runnable answered) {
        open.register();
        if (first == First.IN_TURN) {
            preferred.updateAndGet(this::next);
        }
        ask(preferred.get(), site.nextWrite(), System.nanoTime() + limit.toNanos(), answered);
    }

    private int next(int broker) {
        return (broker + 1) % brokers.size();
    }

    private <Q, A> void ask(int broker, ProbeTarget.Write<Q, A> write, long end, Runnable answered) {
        long timeout = Math.min(TIMEOUT.toNanos(), end - System.nanoTime());
        if (timeout <= 0) {
            lost.incrementAndGet();
            open.arriveAndDeregister();
            return;
        }
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout, TimeUnit.NANOSECONDS);
        ClientCalls.asyncUnaryCall(
                brokers.get(broker).newCall(write.method(), options), write.request(), new StreamObserver<A>() {
                    @Override
                    public void onNext(A answer) {
                        answers.add(System.nanoTime());
                        answered.run();
                    }

                    @Override
                    public void onError(Throwable cause) {
                        if (closed) {
                            open.arriveAndDeregister();
                            return;
                        }
                        askedAgain.incrementAndGet();
                        preferred.compareAndSet(broker, next(broker));
                        int other = first == First.IN_TURN ? next(broker) : preferred.get();
                        var _ = clock.schedule(
                                () -> ask(other, write, end, answered),
                                BEFORE_ASKING_AGAIN.toNanos(),
                                TimeUnit.NANOSECONDS);
                    }

                    @Override
                    public void onCompleted() {
                        open.arriveAndDeregister();
                    }
                });
    }

    /** Waits until every probe has an answer, or has reached its deadline. */
    public void awaitAll() throws InterruptedException {
        try {
            open.awaitAdvanceInterruptibly(open.arrive(), 2 * limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException(open.getUnarrivedParties() + " probes were never answered", e);
        }
    }

    /** Returns the times of the answers, in order. */
    public List<Long> answers() {
        return List.copyOf(answers);
    }

    /** Returns the number of probes that never got an answer. */
    public long lost() {
        return lost.get();
    }

    /** Returns the number of failed attempts; each was followed by another at another broker while there was time. */
    public long askedAgain() {
        return askedAgain.get();
    }

    @Override
    public void close() {
        closed = true;
        brokers.forEach(ManagedChannel::shutdownNow);
        clock.shutdownNow();
    }
}
