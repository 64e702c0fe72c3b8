package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.DeleteSignInResponse;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends sign-ins at the brokers, and keeps trying while they are unavailable. Thread-safe. */
final class SignOuts {
    private static final Logger LOG = LoggerFactory.getLogger(SignOuts.class);

    /** How long a browser waits for the brokers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    /** During an outage, nothing tells a token that was made up from a real one. */
    private static final int MAX_PENDING = 100_000;

    private final SiteClient brokers;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRetrying = new AtomicBoolean();

    SignOuts(Vertx vertx, SiteClient brokers) {
        this.brokers = brokers;
        vertx.setPeriodic(RETRY_INTERVAL.toMillis(), timer -> {
            if (isRetrying.compareAndSet(false, true)) {
                retryNext();
            }
        });
    }

    /** Ends a sign-in now or later, and never fails. Returns the sign-in if a broker has found it in time. */
    CompletionStage<Optional<SignIn>> end(String token) {
        GetSignInRequest read = GetSignInRequest.newBuilder()
                .setToken(token)
                .setBackground(true)
                .build();
        CompletableFuture<Optional<SignIn>> found = brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), read)
                // One that waits for a second factor is not found, and an outage fails the deletion too.
                .handle((answer, failure) ->
                        failure == null ? Optional.of(answer.getSignIn()) : Optional.<SignIn>empty())
                .toCompletableFuture();
        return found.thenCompose(known -> delete(token))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((deleted, failure) -> {
                    if (failure != null) {
                        postpone(token, failure);
                    }
                    return found.getNow(Optional.empty());
                });
    }

    /** Whether a sign-in has ended here, although the brokers have yet to hear of it. */
    boolean isPending(String token) {
        return pending.contains(token);
    }

    private void postpone(String token, Throwable cause) {
        if (pending.isEmpty()) {
            LOG.warn("could not end a sign-in at the brokers, and will keep trying: {}", CallFailures.reason(cause));
        }
        if (pending.size() < MAX_PENDING && pending.add(token) && pending.size() == MAX_PENDING) {
            LOG.warn("{} sign-outs wait for the brokers; further sign-ins last until they expire", MAX_PENDING);
        }
    }

    /** One at a time, so that brokers that have just come back are not flooded. */
    private void retryNext() {
        Optional<String> next = pending.stream().findAny();
        if (next.isEmpty()) {
            isRetrying.set(false);
            return;
        }
        delete(next.get()).whenComplete((deleted, failure) -> {
            if (failure == null) {
                pending.remove(next.get());
                retryNext();
            } else {
                LOG.debug("still cannot end a sign-in at the brokers", failure);
                isRetrying.set(false);
            }
        });
    }

    private CompletionStage<DeleteSignInResponse> delete(String token) {
        return brokers.callAsync(
                SignInServiceGrpc.getDeleteSignInMethod(),
                DeleteSignInRequest.newBuilder().setToken(token).build());
    }
}
