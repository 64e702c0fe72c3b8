package io.usher.node.api.server;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.access.BearerToken;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.web.StreamedReply;
import io.usher.node.wire.SiteHeader;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * Starts unary calls that did not arrive over gRPC's own transport. They take the same path as all others: log, site,
 * limits, authorization, service. The caller is authenticated only by the connection and the token, never by a header
 * that a client could forge. Thread-safe.
 */
public final class UnaryDispatcher {

    private final SiteRoutes routes;
    private final boolean isSecured;

    /**
     * The connection of a call.
     *
     * @param remote address of the client
     * @param tls has the client's certificate; empty where the API is served without TLS, and only there
     * @param timer ends calls whose deadline has passed
     */
    public record Connection(InetSocketAddress remote, Optional<SSLSession> tls, ScheduledExecutorService timer) {}

    /**
     * A call without its message.
     *
     * @param method full name, such as usher.v1.PoolService/ListPools
     * @param site id of the site that is meant
     * @param authorization value of gRPC's header of that name
     * @param time how long the caller waits; empty for the default
     */
    public record Request(
            String method,
            Optional<String> site,
            Optional<String> authorization,
            Optional<Duration> time,
            Connection connection) {}

    /** Reads the message of a call; called only when the caller is authorized. */
    @FunctionalInterface
    public interface Body {

        /**
         * Returns the message.
         *
         * @param kind an empty message of the type that the call expects
         * @throws io.usher.node.api.field.InvalidFieldsException when the contents are no such message
         */
        Message read(Message kind);
    }

    /** The outcome of a call. */
    public sealed interface Answer {

        /** The call succeeded. */
        record Done(Message message) implements Answer {}

        /** The call failed, with the same code, message and details as over gRPC. */
        record Failed(com.google.rpc.Status status) implements Answer {

            static Failed of(RuntimeException failure) {
                StatusRuntimeException translated = StatusMapping.toStatus(failure);
                return new Failed(StatusProto.fromStatusAndTrailers(translated.getStatus(), translated.getTrailers()));
            }
        }
    }

    UnaryDispatcher(SiteRoutes routes, boolean isSecured) {
        this.routes = routes;
        this.isSecured = isSecured;
    }

    /** Whether there is a method of that full name. */
    public boolean knows(String method) {
        return routes.lookupMethod(method, null) != null;
    }

    /** Makes a call. The answer never completes exceptionally, and may come on any thread. */
    public CompletionStage<Answer> call(Request request, Body body) {
        requireSameSecurity(request.connection());
        ServerMethodDefinition<?, ?> method = routes.lookupMethod(request.method(), null);
        if (method == null) {
            return refused("there is no call " + request.method());
        }
        return method.getMethodDescriptor().getType() == MethodType.UNARY
                ? UnaryCall.start(method, attributes(request.connection()), context(request), headers(request), body)
                : refused(request.method() + " is a stream, which needs gRPC");
    }

    /** Makes a {@linkplain #knows known} call whose answer is a stream. It has no deadline. */
    public void stream(Request request, Body body, StreamedReply reply) {
        requireSameSecurity(request.connection());
        ServerMethodDefinition<?, ?> method = Objects.requireNonNull(routes.lookupMethod(request.method(), null));
        new StreamCall<>(method, attributes(request.connection()), reply).begin(headers(request), body);
    }

    /** Without a TLS session the caller would count as the machine's own administrator. */
    private void requireSameSecurity(Connection connection) {
        if (connection.tls().isPresent() != isSecured) {
            throw new IllegalArgumentException("expected a connection " + (isSecured ? "with" : "without") + " TLS");
        }
    }

    private static CompletionStage<Answer> refused(String why) {
        return CompletableFuture.completedFuture(
                Answer.Failed.of(Status.UNIMPLEMENTED.withDescription(why).asRuntimeException()));
    }

    private static Attributes attributes(Connection connection) {
        Attributes.Builder attributes =
                Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.remote());
        connection.tls().ifPresent(session -> attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
        return attributes.build();
    }

    private static CancellableContext context(Request request) {
        return request.time()
                .map(time -> Context.ROOT.withDeadlineAfter(
                        time.toNanos(),
                        TimeUnit.NANOSECONDS,
                        request.connection().timer()))
                .orElseGet(Context.ROOT::withCancellation);
    }

    private static Metadata headers(Request request) {
        Metadata headers = new Metadata();
        request.site().ifPresent(site -> headers.put(SiteHeader.KEY, site));
        request.authorization().ifPresent(proof -> headers.put(BearerToken.AUTHORIZATION, proof));
        return headers;
    }
}
