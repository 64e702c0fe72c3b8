package io.usher.node.gateway.portal;

import com.google.protobuf.util.Durations;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.rdp.ClientAddresses;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.usher.proto.v1.BeginSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest.AccountProblem;
import io.usher.proto.v1.FinishSignInAttemptRequest.Outcome;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.UUID;

/** Has the site count attempts to sign in. Without the site's consent no password is checked. Thread-safe. */
final class Attempts {

    private final SiteClient brokers;
    private final Replies replies;

    Attempts(SiteClient brokers, Replies replies) {
        this.brokers = brokers;
        this.replies = replies;
    }

    /** @param isFactorFirst whether a second factor has to precede the change of an expired password */
    record Attempt(String id, Duration delay, boolean isFactorFirst) {}

    /** Fails with a {@link PortalException} unless the limits allow the check of a password. */
    Future<Attempt> begin(Exchange exchange, String user) {
        return ask(exchange, UUID.randomUUID().toString(), user)
                .compose(attempt -> attempt.delay().isZero()
                        ? Future.succeededFuture(attempt)
                        : Future.failedFuture(tooMany(exchange, attempt.delay())));
    }

    /** Reports the verdict on a password, and returns it. */
    Future<PasswordVerdict> checked(Exchange exchange, Attempt attempt, PasswordVerdict verdict) {
        return finish(exchange, attempt.id(), verdict.outcome(), verdict.account(), verdict.problem())
                .map(verdict);
    }

    /** Reports a sign-in at the provider that has failed. */
    Future<Void> failedAtProvider(Exchange exchange, Outcome outcome) {
        return finish(exchange, UUID.randomUUID().toString(), outcome, "", AccountProblem.ACCOUNT_PROBLEM_UNSPECIFIED);
    }

    private Future<Attempt> ask(Exchange exchange, String id, String user) {
        BeginSignInAttemptRequest request = BeginSignInAttemptRequest.newBuilder()
                .setAttemptId(id)
                .setUser(user)
                .setClientAddress(ClientAddresses.text(exchange.client()))
                .setBrowserSecret(BrowserCookie.of(exchange).orElse(""))
                .build();
        return exchange.after(brokers.callAsync(SignInAttemptServiceGrpc.getBeginSignInAttemptMethod(), request))
                .map(answer -> new Attempt(
                        id,
                        Duration.ofNanos(Durations.toNanos(answer.getRetryDelay())),
                        answer.getFactorBeforePasswordChange()));
    }

    /** An attempt whose outcome does not arrive stays counted, which is no reason to refuse the right password. */
    private Future<Void> finish(Exchange exchange, String id, Outcome outcome, String account, AccountProblem problem) {
        FinishSignInAttemptRequest request = FinishSignInAttemptRequest.newBuilder()
                .setAttemptId(id)
                .setOutcome(outcome)
                .setAccount(account)
                .setAccountProblem(problem)
                .setClientAddress(ClientAddresses.text(exchange.client()))
                .build();
        return exchange.after(brokers.callAsync(SignInAttemptServiceGrpc.getFinishSignInAttemptMethod(), request))
                .<Void>mapEmpty()
                .recover(cause -> {
                    replies.log(
                            exchange,
                            new Reason.Other(CallFailures.reason(cause)),
                            "could not report a sign-in attempt: " + CallFailures.message(cause));
                    return Future.succeededFuture();
                });
    }

    private PortalException tooMany(Exchange exchange, Duration wait) {
        long seconds = wait.toSeconds() + 1;
        String message = "too many failed sign-in attempts; try again in " + seconds + " seconds";
        exchange.context().response().putHeader("retry-after", Long.toString(seconds));
        replies.log(exchange, GatewayReason.TOO_MANY_ATTEMPTS, message);
        return new PortalException(429, GatewayReason.TOO_MANY_ATTEMPTS, message);
    }
}
