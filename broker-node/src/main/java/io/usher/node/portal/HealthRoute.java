package io.usher.node.portal;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.usher.node.gateway.BrokerCalls;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells load balancers whether people would get desktops here: a read of sessions and one of sign-ins have to be
 * answered, which takes a broker in reach, a primary with a majority, and the gateway's certificate and both its roles.
 * Thread-safe.
 */
final class HealthRoute implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(HealthRoute.class);

    /** Longer than an election, so that no address moves because of one. */
    private static final Duration LIMIT = Duration.ofSeconds(3);
    /** Anybody may ask, so one answer of the brokers serves all for this long. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final Duration BETWEEN_CONTACTS = Duration.ofSeconds(61);

    private final Supplier<CompletionStage<?>> read;

    HealthRoute(BrokerCalls brokers) {
        ListSessionsRequest request =
                ListSessionsRequest.newBuilder().setUser("health-check").build();
        GetSignInRequest unknown =
                GetSignInRequest.newBuilder().setToken(SignInToken.create()).build();
        BrokerCalls quick = brokers.within(LIMIT);
        this.read = Suppliers.memoizeWithExpiration(
                () -> quick.call(SessionServiceGrpc.getListSessionsMethod(), request)
                        .thenCompose(sessions -> quick.call(SignInServiceGrpc.getGetSignInMethod(), unknown))
                        .exceptionallyCompose(
                                cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                                        ? CompletableFuture.completedStage(GetSignInResponse.getDefaultInstance())
                                        : CompletableFuture.failedStage(cause)),
                FRESH);
    }

    /**
     * Asks now and every minute. So the first person finds a connection, and a gateway that nobody uses learns of new
     * brokers before those of its configuration fail.
     */
    void keepInTouch(Vertx vertx) {
        vertx.setPeriodic(
                0,
                BETWEEN_CONTACTS.toMillis(),
                tick -> read.get().whenComplete((answer, cause) -> {
                    if (cause != null) {
                        LOG.warn("no broker serves the portal: {}", BrokerCalls.words(cause));
                    }
                }));
    }

    @Override
    public void handle(RoutingContext context) {
        new Exchange(context)
                .after(read.get())
                .onComplete(answer -> context.response()
                        .setStatusCode(answer.succeeded() ? 200 : 503)
                        .putHeader("content-type", "text/plain")
                        .end(
                                answer.succeeded()
                                        ? "ok\n"
                                        : "no broker serves: " + BrokerCalls.reason(answer.cause()) + "\n"));
    }
}
