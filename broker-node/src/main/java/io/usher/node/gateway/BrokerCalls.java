package io.usher.node.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.usher.client.AssignmentSender;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the brokers of a site: one after the other until one serves the call, each time with the same request, so that
 * its request id has it carried out once. Begins with the broker that served last. Thread-safe.
 */
public final class BrokerCalls {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerCalls.class);
    /** Pause between two rounds through the brokers; half a second is about the shortest election. */
    private static final Duration PAUSE = Duration.ofMillis(100);
    /** With less time left, an attempt would only leave its outcome unknown. */
    private static final Duration LEAST_ATTEMPT = Duration.ofMillis(250);

    /** The reason of a check of a password whose verdict is unknown. */
    public static final String CHECK_TOO_SLOW = "password_check_too_slow";

    private static final String REASON_PREFIX = "ERROR_REASON_";
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** Keeps a stream for each connection, for a short time. */
    private static final AssignmentSender ASSIGNMENTS = new AssignmentSender();

    private final BrokerConnections connections;
    private final KnownBrokers brokers;
    private final AtomicInteger served;
    private final Duration limit;
    private final List<ClientInterceptor> headers;

    /**
     * Creates a client for the brokers of a site.
     *
     * @param brokers addresses of some of them, host:port, at least one; they name the others
     * @param limit longest time for a call with all its attempts
     */
    public BrokerCalls(BrokerConnections connections, List<String> brokers, Duration limit) {
        this(connections, new KnownBrokers(connections, brokers), new AtomicInteger(), limit, List.of());
    }

    private BrokerCalls(
            BrokerConnections connections,
            KnownBrokers brokers,
            AtomicInteger served,
            Duration limit,
            List<ClientInterceptor> headers) {
        this.connections = connections;
        this.brokers = brokers;
        this.served = served;
        this.limit = limit;
        this.headers = headers;
    }

    /** Returns the same client with another time limit. */
    public BrokerCalls within(Duration other) {
        return new BrokerCalls(connections, brokers, served, other, headers);
    }

    /** Returns a client whose calls are made as the holder of a token, and not as the gateway. */
    public BrokerCalls as(String token) {
        Metadata bearer = new Metadata();
        bearer.put(AUTHORIZATION, "Bearer " + token);
        return new BrokerCalls(
                connections, brokers, served, limit, List.of(MetadataUtils.newAttachHeadersInterceptor(bearer)));
    }

    Duration limit() {
        return limit;
    }

    /** Returns the addresses of the brokers that are asked. */
    List<String> brokers() {
        return brokers.all();
    }

    /** Makes a call. It fails with the status of the last attempt. */
    public <Q, R> CompletionStage<R> call(MethodDescriptor<Q, R> method, Q request) {
        return first(method, request, any -> true);
    }

    /** Returns the first message of a stream that meets a condition, and cancels the stream. */
    public <Q, R> CompletionStage<R> first(MethodDescriptor<Q, R> method, Q request, Predicate<R> isWanted) {
        Sender<R> sender = (channel, time, observer) -> {
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS);
            ClientCalls.asyncServerStreamingCall(
                    ClientInterceptors.intercept(channel, headers).newCall(method, options), request, observer);
        };
        return new Call<>(method, sender, isWanted).begin();
    }

    /**
     * Asks for a session over the stream that all assignments of the gateway share. Stages that depend on the answer
     * must not block.
     *
     * @param request has a request id
     */
    public CompletionStage<AssignSessionResponse> assign(AssignSessionRequest request) {
        if (!headers.isEmpty()) {
            // The stream is made as the gateway.
            return call(SessionServiceGrpc.getAssignSessionMethod(), request);
        }
        Sender<AssignSessionResponse> sender = (channel, time, observer) -> {
            var unused = ASSIGNMENTS.assign(channel, request, time).whenComplete((response, cause) -> {
                if (cause == null) {
                    observer.onNext(response);
                    observer.onCompleted();
                } else {
                    observer.onError(cause);
                }
            });
        };
        return new Call<>(SessionServiceGrpc.getAssignSessionMethod(), sender, any -> true).begin();
    }

    /** Sends a request to one broker. */
    @FunctionalInterface
    private interface Sender<R> {
        void send(Channel channel, Duration time, StreamObserver<R> observer);
    }

    private final class Call<R> {
        private final MethodDescriptor<?, R> method;
        private final Sender<R> sender;
        private final Predicate<R> isWanted;
        private final List<String> addresses = brokers.all();
        private final int first = served.get();
        private final long end = System.nanoTime() + limit.toNanos();
        private final CompletableFuture<R> answer = new CompletableFuture<>();

        Call(MethodDescriptor<?, R> method, Sender<R> sender, Predicate<R> isWanted) {
            this.method = method;
            this.sender = sender;
            this.isWanted = isWanted;
        }

        CompletionStage<R> begin() {
            new Attempt(0).begin();
            return answer;
        }

        private long remainingNanos() {
            return Math.max(0, end - System.nanoTime());
        }

        /** One call to one broker. Another one follows if another broker, or the same one later, may serve it. */
        private final class Attempt implements StreamObserver<R> {
            private final int number;
            private final int broker;
            private final Context.CancellableContext context = Context.ROOT.withCancellation();

            Attempt(int number) {
                this.number = number;
                this.broker = (first + number) % addresses.size();
            }

            /** A broker that does not answer leaves the others their share of the time. */
            void begin() {
                int left = addresses.size() - number % addresses.size();
                Duration share = Duration.ofNanos(remainingNanos() / left);
                Channel channel = connections.to(addresses.get(broker));
                context.run(() -> sender.send(channel, share, this));
            }

            @Override
            public void onNext(R response) {
                served.set(broker);
                Context.ROOT.run(() -> brokers.learnFrom(addresses.get(broker)));
                if (isWanted.test(response)) {
                    Context.ROOT.run(() -> answer.complete(response));
                    if (!method.getType().serverSendsOneMessage()) {
                        context.close();
                    }
                }
            }

            @Override
            public void onError(Throwable cause) {
                context.close();
                if (answer.isDone()) {
                    return;
                }
                if (!isTransient(cause)) {
                    served.set(broker);
                }
                // The broker may have refused the old certificate of an open connection; a new connection shows the
                // current one.
                boolean mayBeKnownNext = Status.fromThrowable(cause).getCode() == Status.Code.UNAUTHENTICATED
                        && number < addresses.size();
                if (!(isTransient(cause) || mayBeKnownNext)
                        || remainingNanos() < PAUSE.plus(LEAST_ATTEMPT).toNanos()) {
                    Context.ROOT.run(() -> answer.completeExceptionally(cause));
                    return;
                }
                LOG.debug("broker {} did not serve", addresses.get(broker), cause);
                Attempt next = new Attempt(number + 1);
                if (next.number % addresses.size() == 0) {
                    CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                            .execute(next::begin);
                } else {
                    next.begin();
                }
            }

            @Override
            public void onCompleted() {
                if (answer.isDone()) {
                    context.close();
                } else {
                    onError(Status.UNAVAILABLE
                            .withDescription("the stream ended")
                            .asException());
                }
            }
        }
    }

    /** Whether another broker, or the same one later, may serve the call. An overloaded broker has done nothing yet. */
    public static boolean isTransient(Throwable cause) {
        Status.Code code = Status.fromThrowable(cause).getCode();
        return code == Status.Code.UNAVAILABLE
                // A password that is checked again would count twice against its account.
                || (code == Status.Code.DEADLINE_EXCEEDED && !reason(cause).equals(CHECK_TOO_SLOW))
                || reason(cause).equals("overloaded");
    }

    /** Returns the message of a failed call on one line, for the log. For a failed connection only the cause has it. */
    public static String words(Throwable cause) {
        Status status = Status.fromThrowable(cause);
        return Stream.of(
                        Optional.ofNullable(status.getDescription()),
                        Optional.ofNullable(status.getCause()).map(Sockets::words))
                .flatMap(Optional::stream)
                .flatMap(String::lines)
                .collect(Collectors.joining(": "));
    }

    /** Returns why a call failed: the name of an ErrorReason without its prefix, or of a status, in lower case. */
    public static String reason(Throwable cause) {
        String reason = errorReason(cause);
        return (reason.isEmpty() ? Status.fromThrowable(cause).getCode().name() : reason).toLowerCase(Locale.ROOT);
    }

    private static String errorReason(Throwable cause) {
        com.google.rpc.Status status = StatusProto.fromThrowable(cause);
        if (status == null) {
            return "";
        }
        try {
            for (var detail : status.getDetailsList()) {
                if (detail.is(ErrorInfo.class)) {
                    return detail.unpack(ErrorInfo.class).getReason().replaceFirst("^" + REASON_PREFIX, "");
                }
            }
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("a broker gave a reason that cannot be read", e);
        }
        return "";
    }
}
