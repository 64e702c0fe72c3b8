package io.usher.it.scale;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.usher.it.client.Endpoint;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** New users who ask one broker for a desktop, as through a few gateways. A call that fails is not repeated. */
final class NewUsers implements AutoCloseable {

    /** As in the benchmark of speed. */
    static final int IN_FLIGHT = 256;

    /** A connection carries 1,024 calls at a time. */
    private static final int CONNECTIONS = 10;

    private static final long DEADLINE_SECONDS = 30;

    /** A user with an assignment. */
    record Seated(String user, Assignment assignment) {}

    /** @param waits of each user, in nanoseconds */
    record Batch(List<Seated> users, Duration time, Histogram waits) {

        double perSecond() {
            return users.size() * 1e9 / time.toNanos();
        }

        double millis(double percentile) {
            return waits.getValueAtPercentile(percentile) / 1e6;
        }
    }

    private final List<ManagedChannel> channels;
    private int users;

    NewUsers(Endpoint broker) {
        channels = Stream.generate(() -> ScaleSite.connect(broker))
                .limit(CONNECTIONS)
                .toList();
    }

    /** Returns an id of the usual length, without the cost of secure random numbers. */
    static String requestId() {
        ThreadLocalRandom chance = ThreadLocalRandom.current();
        return new UUID(chance.nextLong(), chance.nextLong()).toString();
    }

    /** The users ask as fast as they are answered. */
    Batch atFullSpeed(int count) throws InterruptedException {
        return run(count, IN_FLIGHT, number -> System.nanoTime());
    }

    /** The users ask at the same moment, from which all waits count. */
    Batch atOnce(int count) throws InterruptedException {
        long begin = System.nanoTime();
        return run(count, count, number -> begin);
    }

    /** The users ask at a fixed rate. A wait counts from when the call was due, so that a stall cannot hide any. */
    Batch steadily(int perSecond, Duration time) throws InterruptedException {
        int count = (int) (perSecond * time.toMillis() / 1_000);
        long begin = System.nanoTime();
        return run(count, count, number -> {
            long due = begin + number * 1_000_000_000L / perSecond;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            return due;
        });
    }

    /** @param turn waits until a user asks, and returns the time from which the wait counts */
    private Batch run(int count, int inFlight, IntToLongFunction turn) throws InterruptedException {
        List<Seated> seated = Collections.synchronizedList(new ArrayList<>(count));
        Histogram waits = new ConcurrentHistogram(TimeUnit.SECONDS.toNanos(4 * DEADLINE_SECONDS), 2);
        long begin = System.nanoTime();
        Window.run(count, inFlight, number -> {
            long since = turn.applyAsLong(number);
            String user = "user-" + ++users;
            // Few calls at a time share few connections, and so their packets.
            int connections = Math.min(CONNECTIONS, Math.max(1, inFlight / 64));
            return ask(channels.get(number % connections), user).thenAccept(assignment -> {
                waits.recordValue(System.nanoTime() - since);
                seated.add(new Seated(user, assignment));
            });
        });
        return new Batch(seated, Duration.ofNanos(System.nanoTime() - begin), waits);
    }

    private static CompletionStage<Assignment> ask(ManagedChannel channel, String user) {
        CompletableFuture<Assignment> answer = new CompletableFuture<>();
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/" + Farm.DESKTOP)
                .setClientName("pc-of-" + user)
                .setRequestId(requestId())
                .build();
        SessionServiceGrpc.newStub(channel)
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .assignSession(request, new StreamObserver<>() {
                    @Override
                    public void onNext(AssignSessionResponse response) {
                        answer.complete(response.getAssignment());
                    }

                    @Override
                    public void onError(Throwable cause) {
                        answer.completeExceptionally(cause);
                    }

                    @Override
                    public void onCompleted() {
                        // The answer came before.
                    }
                });
        return answer;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
