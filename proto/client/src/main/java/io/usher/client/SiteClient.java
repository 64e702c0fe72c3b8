package io.usher.client;

import com.google.protobuf.Message;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The API of a site, whichever of its brokers serves. Every mutation goes out under a request id, so that it can be
 * repeated on any broker without being done twice. Calls block. Thread-safe: a program needs one client for a site.
 *
 * <pre>{@code
 * try (SiteClient usher = SiteClient.to("m1:7400", "m2:7400", "m3:7400").tls(ca, certificate, key).build()) {
 *     var pools = usher.call(PoolServiceGrpc.getListPoolsMethod(), ListPoolsRequest.getDefaultInstance());
 * }
 * }</pre>
 */
public final class SiteClient implements AutoCloseable {
    private final BrokerRotation brokers;

    SiteClient(BrokerRotation brokers) {
        this.brokers = brokers;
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
        return call(method, request, brokers.timeout());
    }

    /**
     * The same with a time limit of its own.
     *
     * @param interceptors see each attempt
     */
    public <Q extends Message, A extends Message> A call(
            MethodDescriptor<Q, A> method, Q request, Duration timeout, ClientInterceptor... interceptors) {
        Q identified = RequestFields.isMutation(request)
                ? RequestFields.withRequestId(request, UUID.randomUUID().toString())
                : request;
        return new Attempts<>(brokers, method, identified, List.of(interceptors)).run(timeout);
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
        new Following<>(brokers, watch).run();
    }

    /** Closes the connections. Watches return, and calls that are under way fail. */
    @Override
    public void close() {
        brokers.close();
    }
}
