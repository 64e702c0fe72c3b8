package io.usher.it.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetBrokerStatusResponse;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A reference client: it calls any broker, repeats the call at another one with the same request id when there is no
 * answer, and reports an unknown outcome as unknown. Blocks the calling thread. Thread-safe.
 */
public final class UsherClient implements CallingClient, AutoCloseable {

    /** After this time without an answer the client calls another broker. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * Least time for an attempt that starts in time: an attempt that is cut off at once would only leave its outcome
     * unknown.
     */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

    private final Map<String, ManagedChannel> channels = Collections.synchronizedMap(new LinkedHashMap<>());
    private final List<String> brokers;
    private final AtomicInteger preferred = new AtomicInteger();
    private final List<ClientInterceptor> marks;

    /** Calls the first of these brokers first. */
    public UsherClient(List<Endpoint> endpoints) {
        this(endpoints, List.of());
    }

    /** The same, with an interceptor for every call. */
    public UsherClient(List<Endpoint> endpoints, List<ClientInterceptor> marks) {
        this.marks = List.copyOf(marks);
        endpoints.forEach(this::add);
        brokers = List.copyOf(channels.keySet());
    }

    /** Opens a connection to another broker, for calls that name it. */
    public void add(Endpoint endpoint) {
        channels.computeIfAbsent(
                endpoint.broker(),
                broker -> NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port(), endpoint.credentials())
                        .intercept(marks)
                        .disableRetry()
                        .build());
    }

    /** Returns the connection to one broker, for calls that must go there. */
    public ManagedChannel channel(String broker) {
        ManagedChannel channel = channels.get(broker);
        if (channel == null) {
            throw new IllegalArgumentException("expected one of the brokers " + brokers + ", found " + broker);
        }
        return channel;
    }

    /**
     * Repeats a call until there is an answer or the time is up; no new attempt starts after that.
     *
     * @param request with a request id if it changes anything, so that repeating it is safe
     */
    @Override
    public <Q extends Message, A extends Message> CallOutcome<A> call(
            MethodDescriptor<Q, A> method, Q request, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        List<String> story = new ArrayList<>();
        boolean maybeDone = false;
        String lastReason = "";
        int first = preferred.get();
        for (int attempt = 0; attempt == 0 || end - System.nanoTime() > 0; attempt++) {
            String broker = brokers.get(Math.floorMod(first + attempt, brokers.size()));
            try {
                A answer = once(broker, method, request, timeout(end - System.nanoTime()));
                preferred.set(Math.floorMod(first + attempt, brokers.size()));
                return new CallOutcome.Answered<>(answer, broker);
            } catch (StatusRuntimeException e) {
                AttemptError error = AttemptError.by(e);
                story.add(broker + ": " + error.text());
                switch (error.meaning()) {
                    case REFUSED -> {
                        return new CallOutcome.Refused<>(error.reason(), error.details());
                    }
                    case MALFORMED -> {
                        return maybeDone
                                ? new CallOutcome.Unknown<>(String.join("; ", story))
                                : new CallOutcome.NotDone<>(error.reason());
                    }
                    case TURNED_AWAY -> lastReason = error.reason();
                    case UNKNOWN -> maybeDone = true;
                }
            }
            pause(attempt, end);
        }
        return maybeDone ? new CallOutcome.Unknown<>(String.join("; ", story)) : new CallOutcome.NotDone<>(lastReason);
    }

    /**
     * Calls one broker once.
     *
     * @throws StatusRuntimeException with the status from the broker or the connection
     */
    public <Q extends Message, A extends Message> A once(
            String broker, MethodDescriptor<Q, A> method, Q request, long limitNanos) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(Math.max(limitNanos, 1), TimeUnit.NANOSECONDS);
        return ClientCalls.blockingUnaryCall(channel(broker), method, options, request);
    }

    /**
     * Calls one broker once.
     *
     * @return empty when it cannot be reached or is not ready
     * @throws StatusRuntimeException when it answers with any other error
     */
    public <Q extends Message, A extends Message> Optional<A> ask(
            String broker, MethodDescriptor<Q, A> method, Q request, Duration limit) {
        try {
            return Optional.of(once(broker, method, request, limit.toNanos()));
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            // The pauses between gRPC's attempts to connect would grow, and a broker would seem to start that much
            // later.
            channel(broker).resetConnectBackoff();
            // gRPC reports UNKNOWN for a call that it writes to a connection in the moment that this closes.
            if (code == Status.Code.UNAVAILABLE
                    || code == Status.Code.DEADLINE_EXCEEDED
                    || e.getCause() instanceof ClosedChannelException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns a broker's own status; empty when it cannot be reached. */
    public Optional<BrokerStatus> status(String broker, Duration limit) {
        return ask(
                        broker,
                        ClusterServiceGrpc.getGetBrokerStatusMethod(),
                        GetBrokerStatusRequest.getDefaultInstance(),
                        limit)
                .map(GetBrokerStatusResponse::getStatus);
    }

    private static long timeout(long leftNanos) {
        return Math.min(Math.max(leftNanos, MIN_TIMEOUT.toNanos()), TIMEOUT.toNanos());
    }

    /** A random pause, longer with each round, so that clients do not return all at once. */
    private void pause(int attempt, long end) {
        int round = 1 + attempt / brokers.size();
        long bound = Math.min(LONGEST_PAUSE.toNanos(), round * TimeUnit.MILLISECONDS.toNanos(5));
        LockSupport.parkNanos(
                Math.min(ThreadLocalRandom.current().nextLong(bound) + 1, Math.max(end - System.nanoTime(), 1)));
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
