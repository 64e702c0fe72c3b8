package io.usher.it.traffic;

import io.grpc.StatusRuntimeException;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.DeletePoolRequest;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that write and read all the time, each at only one broker. They never retry, so a call that a broker does not
 * answer within the default deadline has failed. So has a read that misses the previous write.
 */
public final class SteadyCalls implements AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(5);
    /** Far shorter than a change of primary. */
    private static final Duration PAUSE = Duration.ofMillis(30);

    private static final Duration LONG_PAUSE = Duration.ofMillis(500);

    private static final AtomicInteger CLIENTS = new AtomicInteger();

    private final UsherClient client;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong longestWrite = new AtomicLong();
    private final AtomicLong longestRead = new AtomicLong();
    private final Set<String> left = ConcurrentHashMap.newKeySet();
    private volatile Duration pause = PAUSE;
    private volatile boolean stopped;

    /** Starts one client for each broker. */
    public SteadyCalls(UsherClient client, List<Endpoint> brokers) {
        this.client = client;
        brokers.forEach(this::add);
    }

    /** Starts another one. */
    public void add(Endpoint broker) {
        client.add(broker);
        String prefix = "steady" + CLIENTS.incrementAndGet() + "-";
        threads.add(DaemonThreads.start("steady-" + broker.broker(), () -> work(broker.broker(), prefix)));
    }

    /** Stops the clients of a broker. */
    public void leave(String broker) {
        left.add(broker);
        threads.stream()
                .filter(thread -> thread.getName().equals("steady-" + broker))
                .forEach(SteadyCalls::join);
    }

    /** Starts clients for a broker that had been left out. */
    public void comeBack(Endpoint broker) {
        left.remove(broker.broker());
        add(broker);
    }

    /** Calls less often during a step that needs the processors and changes no roles, such as a broker's start. */
    public void slowDownDuring(Runnable step) {
        pause = LONG_PAUSE;
        try {
            step.run();
        } finally {
            pause = PAUSE;
            threads.forEach(LockSupport::unpark);
        }
    }

    private void work(String broker, String prefix) {
        for (int round = 1; !stopped && !left.contains(broker); round++) {
            try {
                use(broker, prefix + round);
            } catch (StatusRuntimeException e) {
                failures.add(broker + ": " + e.getStatus());
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    /** Creates a pool, reads it, and deletes it. */
    private void use(String broker, String pool) {
        timed(
                longestWrite,
                () -> client.once(
                        broker,
                        PoolServiceGrpc.getCreatePoolMethod(),
                        CreatePoolRequest.newBuilder()
                                .setPoolId(pool)
                                .setPool(Pool.getDefaultInstance())
                                .setRequestId(Farm.newRequestId())
                                .build(),
                        DEADLINE.toNanos()));
        timed(
                longestRead,
                () -> client.once(
                        broker,
                        PoolServiceGrpc.getGetPoolMethod(),
                        GetPoolRequest.newBuilder().setName("pools/" + pool).build(),
                        DEADLINE.toNanos()));
        timed(
                longestWrite,
                () -> client.once(
                        broker,
                        PoolServiceGrpc.getDeletePoolMethod(),
                        DeletePoolRequest.newBuilder()
                                .setName("pools/" + pool)
                                .setRequestId(Farm.newRequestId())
                                .build(),
                        DEADLINE.toNanos()));
    }

    private void timed(AtomicLong longest, Runnable call) {
        long begin = System.nanoTime();
        call.run();
        longest.accumulateAndGet(System.nanoTime() - begin, Math::max);
        answered.incrementAndGet();
    }

    /** Returns the failures. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Calls that were answered. */
    public long answered() {
        return answered.get();
    }

    /** Returns the longest calls since the previous request for them. */
    public Longest longest() {
        return new Longest(Duration.ofNanos(longestWrite.getAndSet(0)), Duration.ofNanos(longestRead.getAndSet(0)));
    }

    /**
     * The longest calls of a period.
     *
     * @param write longest answered write
     * @param read longest answered read
     */
    public record Longest(Duration write, Duration read) {

        @Override
        public String toString() {
            return write.toMillis() + "/" + read.toMillis() + " ms";
        }
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(SteadyCalls::join);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
