package io.usher.node.gateway.portal;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.GetScreenLockRequest;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a sign-in that meets a session whose screen was locked after the user last gave their credentials. The host
 * remembers the lock, so it holds for every browser and gateway. Thread-safe.
 */
final class ScreenLocks {
    private static final Logger LOG = LoggerFactory.getLogger(ScreenLocks.class);
    private static final int MAX_REMEMBERED = 10_000;

    private final SiteClient brokers;
    private final SignOuts signOuts;
    /** By token; only so that the tab can say why its sign-in has ended. */
    private final Cache<String, Boolean> ended = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(5))
            .maximumSize(MAX_REMEMBERED)
            .build();

    ScreenLocks(SiteClient brokers, SignOuts signOuts) {
        this.brokers = brokers;
        this.signOuts = signOuts;
    }

    /** Returns whether a session is locked for a visitor, whose sign-in has then ended. Fails if that is unknown. */
    CompletionStage<Boolean> signOutIfLocked(Visitor visitor, String session) {
        GetScreenLockRequest request =
                GetScreenLockRequest.newBuilder().setSession(session).build();
        return brokers.callAsync(LogonServiceGrpc.getGetScreenLockMethod(), request)
                // Brokers that are still to be upgraded know no locks.
                .exceptionallyCompose(cause -> Status.fromThrowable(cause).getCode() == Status.Code.UNIMPLEMENTED
                        ? CompletableFuture.completedFuture(GetScreenLockResponse.getDefaultInstance())
                        : CompletableFuture.failedFuture(cause))
                .thenCompose(lock -> {
                    if (!lock.hasLockTime() || isAuthenticatedAfter(visitor, Timestamps.toMillis(lock.getLockTime()))) {
                        return CompletableFuture.completedFuture(false);
                    }
                    LOG.info("signing out user='{}', who has locked the screen of session={}", visitor, session);
                    ended.put(visitor.token(), true);
                    return signOuts.end(visitor.token()).thenApply(found -> true);
                });
    }

    private static boolean isAuthenticatedAfter(Visitor visitor, long lockMillis) {
        long signedIn = Timestamps.toMillis(visitor.signIn().getCreateTime());
        Optional<Duration> age = visitor.secrets().authenticationAge();
        return age.isPresent() && signedIn - age.get().toMillis() > lockMillis;
    }

    /** Whether this gateway has recently ended a sign-in because of a lock. */
    boolean hasEnded(String token) {
        return ended.getIfPresent(token) != null;
    }

    static PortalException refusal() {
        return new PortalException(401, GatewayReason.SCREEN_LOCKED, "the screen was locked; sign in again");
    }
}
