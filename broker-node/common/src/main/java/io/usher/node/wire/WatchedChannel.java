package io.usher.node.wire;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.usher.node.tls.ConnectionWatch;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/**
 * Replaces a connection when certificates have changed since it was made: no messages are accepted from a broker whose
 * certificate was revoked, and a broker that no longer accepts our old certificate may accept our new one. The next
 * call opens another connection. Thread-safe.
 */
public final class WatchedChannel implements ClientInterceptor {

    private static final String REVOKED = "the certificate of the broker has been revoked";
    private static final String ROTATED = "the connection is replaced, since the site rotates its CA";

    private final ConnectionWatch certificates;
    private volatile Runnable letGo = () -> {};
    /** The generation of the certificates with which the present connection was made. */
    private volatile int connected;

    private WatchedChannel(ConnectionWatch certificates) {
        this.certificates = certificates;
        this.connected = certificates.generation();
    }

    /**
     * Builds such a channel.
     *
     * @param certificates checked for every message
     */
    public static ManagedChannel of(ManagedChannelBuilder<?> builder, ConnectionWatch certificates) {
        return builtBy(watch -> builder.intercept(watch).build(), certificates);
    }

    /**
     * Has such a channel built.
     *
     * @param building builds a channel with the interceptor that it is given
     */
    public static ManagedChannel builtBy(
            Function<ClientInterceptor, ManagedChannel> building, ConnectionWatch certificates) {
        WatchedChannel watch = new WatchedChannel(certificates);
        ManagedChannel channel = building.apply(watch);
        watch.letGo = channel::enterIdle;
        return channel;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (connected != certificates.generation()) {
            replaceConnection();
        }
        int generation = connected;
        boolean isStream = method.getType() != MethodDescriptor.MethodType.UNARY;
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(new Watching<>(listener, delegate(), generation, isStream), headers);
            }
        };
    }

    /** Calls in progress go on over the old connection. */
    private synchronized void replaceConnection() {
        int present = certificates.generation();
        if (connected != present) {
            letGo.run();
            connected = present;
        }
    }

    /** Passes on the messages of a broker as long as its certificate is valid. */
    private final class Watching<R> extends SimpleForwardingClientCallListener<R> {

        private final ClientCall<?, R> call;
        private final int generation;
        private final boolean isStream;
        private Optional<String> end = Optional.empty();

        Watching(ClientCall.Listener<R> listener, ClientCall<?, R> call, int generation, boolean isStream) {
            super(listener);
            this.call = call;
            this.generation = generation;
            this.isStream = isStream;
        }

        @Override
        public void onHeaders(Metadata headers) {
            if (goesOn()) {
                super.onHeaders(headers);
            }
        }

        @Override
        public void onMessage(R message) {
            if (goesOn()) {
                super.onMessage(message);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!goesOn()) {
                super.onClose(Status.UNAVAILABLE.withDescription(end.orElseThrow()), new Metadata());
                return;
            }
            if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                letGo.run();
            }
            super.onClose(status, trailers);
        }

        private boolean goesOn() {
            if (end.isEmpty() && isRevoked()) {
                end(REVOKED);
                letGo.run();
            } else if (end.isEmpty() && isStream && isOutdated()) {
                // Callers resume a stream that ends in this way, as they do when a broker restarts.
                end(ROTATED);
            }
            return end.isEmpty();
        }

        /** A call that was sent before a step of a rotation still gets its answer. */
        private boolean isRevoked() {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            return session != null && certificates.isRevoked(session) && !isOutdated();
        }

        private boolean isOutdated() {
            return generation != certificates.generation();
        }

        private void end(String reason) {
            end = Optional.of(reason);
            call.cancel(reason, null);
        }
    }
}
