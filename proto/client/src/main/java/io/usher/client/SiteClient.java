package io.usher.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The API of a site, whichever of its brokers serves. Every mutation goes out under a request id, so that it can be
 * repeated on any broker without being done twice. Methods that return a future do not block. Thread-safe: a program
 * needs one client for a site.
 *
 * <pre>{@code
 * try (SiteClient usher = SiteClient.to("m1:7400", "m2:7400", "m3:7400").tls(ca, certificate, key).build()) {
 *     var pools = usher.call(PoolServiceGrpc.getListPoolsMethod(), ListPoolsRequest.getDefaultInstance());
 * }
 * }</pre>
 */
public final class SiteClient implements AutoCloseable {
    private final BrokerRotation brokers;
    private final AssignmentSender assignments = new AssignmentSender();

    SiteClient(BrokerRotation brokers) {
        this.brokers = brokers;
    }

    BrokerRotation rotation() {
        return brokers;
    }

    /**
     * Begins a client.
     *
     * @param brokers brokers of one site, each as {@code host:port}; at least one
     */
    public static ClientBuilder to(String... brokers) {
        return new ClientBuilder(List.of(brokers));
    }

    /**
     * Makes a call and returns the answer.
     *
     * @param method a unary method of {@code usher.v1}
     * @param request its request; a request id is filled in where the method takes one and there is none
     * @throws CallFailedException if the site refused the call, or no broker served it in time
     * @throws IllegalStateException if the client is closed
     */
    public <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, timeout());
    }

    /**
     * The same with a time limit of its own.
     *
     * @param interceptors see each attempt
     */
    public <Q extends Message, A extends Message> A call(
            MethodDescriptor<Q, A> method, Q request, Duration timeout, ClientInterceptor... interceptors) {
        return attempts(method, request, interceptors).run(timeout);
    }

    /**
     * Makes a call without blocking. Stages that depend on the answer must not block, or need an executor of their own.
     *
     * @return the answer; fails as {@link #call} does
     */
    public <Q extends Message, A extends Message> CompletableFuture<A> callAsync(
            MethodDescriptor<Q, A> method, Q request) {
        return callAsync(method, request, timeout());
    }

    /**
     * The same with a time limit of its own.
     *
     * @param interceptors see each attempt
     */
    public <Q extends Message, A extends Message> CompletableFuture<A> callAsync(
            MethodDescriptor<Q, A> method, Q request, Duration timeout, ClientInterceptor... interceptors) {
        return attempts(method, request, interceptors).start(timeout, FirstMessage.of(method));
    }

    /**
     * Returns the first message of a stream that meets a condition, without blocking, and cancels the stream. If the
     * stream ends or outlasts its broker's share of the time, the same request goes to the next broker.
     *
     * @param method a server-streaming method, such as {@code WatchAssignment}
     * @return the message; fails as {@link #call} does
     */
    public <Q extends Message, A extends Message> CompletableFuture<A> firstMessage(
            MethodDescriptor<Q, A> method, Q request, Duration timeout, Predicate<A> isWanted) {
        return attempts(method, request).start(timeout, new FirstMessage<>(method, isWanted));
    }

    private <Q extends Message, A extends Message> Attempts<Q, A> attempts(
            MethodDescriptor<Q, A> method, Q request, ClientInterceptor... interceptors) {
        Q identified = RequestFields.isMutation(request)
                ? RequestFields.withRequestId(request, UUID.randomUUID().toString())
                : request;
        return new Attempts<>(brokers, method, identified, RequestFields.idOfChange(identified), List.of(interceptors));
    }

    /**
     * Asks for a session without blocking. All such requests to a broker share a stream, which costs both sides less
     * than a call for each. Stages that depend on the answer must not block, or need an executor of their own.
     *
     * @param request a request id is filled in where there is none
     * @return the answer; fails as {@link #call} does
     */
    public CompletableFuture<AssignSessionResponse> assign(AssignSessionRequest request) {
        return assign(request, timeout());
    }

    /** The same with a time limit of its own. */
    public CompletableFuture<AssignSessionResponse> assign(AssignSessionRequest request, Duration timeout) {
        AssignSessionRequest identified = request.getRequestId().isEmpty()
                ? request.toBuilder().setRequestId(UUID.randomUUID().toString()).build()
                : request;
        Optional<String> id = Optional.of(identified.getRequestId());
        return new Attempts<>(brokers, SessionServiceGrpc.getAssignSessionMethod(), identified, id, List.of())
                .start(timeout, assignments::assign);
    }

    /**
     * Passes on the messages of a watch until the client is closed or the sink throws. If the stream breaks off, it
     * continues on the next broker after the last revision that the sink got.
     *
     * @param method a watch with {@code after_revision}, such as {@code WatchSessions}
     * @throws CallFailedException if the site refused the watch, or no broker served it for the time of a call
     */
    public <Q extends Message, A extends Message> void watch(
            MethodDescriptor<Q, A> method, Q request, Consumer<A> sink) {
        follow(WatchCall.of(method, request, sink));
    }

    /** The same for any stream; returns also when the broker ends it. */
    public <Q extends Message, A extends Message> void follow(WatchCall<Q, A> watch) {
        new ResumingWatch<>(brokers, watch).run();
    }

    /**
     * Creates a call at the {@linkplain #preferredBroker preferred broker}, for a stream whose flow the caller
     * controls. It has no time limit, and is not repeated at another broker.
     */
    public <Q extends Message, A extends Message> ClientCall<Q, A> newCall(
            MethodDescriptor<Q, A> method, ClientInterceptor... interceptors) {
        return ClientInterceptors.intercept(brokers.channel(preferredBroker()), interceptors)
                .newCall(method, CallOptions.DEFAULT);
    }

    /** Returns the time limit of calls that have none of their own. */
    public Duration timeout() {
        return brokers.policy().timeout();
    }

    /** Returns the given and the discovered brokers, in the order in which the next call asks them. */
    public List<String> brokers() {
        return List.copyOf(brokers.inOrder());
    }

    /** Returns the broker that the next call asks first: the one that answered last. */
    public String preferredBroker() {
        return brokers.inOrder().get(0);
    }

    /**
     * Sends a read to one broker, and makes that the preferred one if it answers: for example, a broker that is nearer
     * than the present one.
     *
     * @param broker one of {@link #brokers}
     * @return completes with whether it has answered without an error in time
     * @throws IllegalStateException if the client is closed
     */
    public <Q extends Message, A extends Message> CompletableFuture<Boolean> preferIfItServes(
            String broker, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        if (!brokers().contains(broker)) {
            return CompletableFuture.completedFuture(false);
        }
        return FirstMessage.of(method)
                .send(brokers.channel(broker), request, timeout.toNanos(), new DepartureProbe())
                .thenRun(() -> brokers.answered(broker))
                .handle((preferred, failure) -> failure == null);
    }

    /** Closes the connections. Watches return, and calls that are under way fail. */
    @Override
    public void close() {
        brokers.close();
    }
}
