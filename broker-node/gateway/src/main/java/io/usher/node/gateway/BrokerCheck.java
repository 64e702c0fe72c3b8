package io.usher.node.gateway;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Whether the gateway can serve users. That takes a reachable broker, a primary with a quorum, and a valid certificate
 * with the gateway's roles. Thread-safe.
 */
public final class BrokerCheck {
    /** Longer than an election, so that an election does not take the gateway out of a load balancer. */
    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** Anyone may ask, so the result is cached for this long. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Supplier<CompletionStage<?>> read;

    private BrokerCheck(Supplier<CompletionStage<?>> read) {
        this.read = Suppliers.memoizeWithExpiration(read::get, FRESH);
    }

    /** Reads sessions, which needs the role gateway. */
    public static BrokerCheck ofGateway(SiteClient brokers) {
        return new BrokerCheck(() -> readSessions(brokers));
    }

    /** Also reads a sign-in, which needs the role portal. */
    public static BrokerCheck ofPortal(SiteClient brokers) {
        GetSignInRequest unknown =
                GetSignInRequest.newBuilder().setToken(SignInToken.create()).build();
        return new BrokerCheck(() -> readSessions(brokers)
                .thenCompose(sessions -> brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), unknown, LIMIT))
                .exceptionallyCompose(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? CompletableFuture.completedStage(GetSignInResponse.getDefaultInstance())
                        : CompletableFuture.failedStage(cause)));
    }

    private static CompletionStage<?> readSessions(SiteClient brokers) {
        ListSessionsRequest request =
                ListSessionsRequest.newBuilder().setUser("health-check").build();
        return brokers.callAsync(SessionServiceGrpc.getListSessionsMethod(), request, LIMIT);
    }

    /** Fails with the brokers' answer unless the check passes. */
    public CompletionStage<?> run() {
        return read.get();
    }

    /** What a health check answers; empty if it passes. */
    public CompletionStage<Optional<String>> problem() {
        return run().handle((answer, cause) ->
                Optional.ofNullable(cause).map(failure -> "no broker serves: " + CallFailures.reason(failure)));
    }
}
