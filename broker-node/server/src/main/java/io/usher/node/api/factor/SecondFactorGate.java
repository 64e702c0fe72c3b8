package io.usher.node.api.factor;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.UserName;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ErrorReason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps gateways from getting a desktop for a user who has not shown a second factor. That covers RDP by a bare name,
 * which presents no sign-in.
 */
public final class SecondFactorGate {

    private SecondFactorGate() {}

    /** Runs an assignment if the present caller may have it. */
    public static <T> CompletionStage<T> admit(
            Calls calls, Call call, AssignSessionRequest request, Supplier<CompletionStage<T>> assignment) {
        if (!isOfGateway(request)) {
            return assignment.get();
        }
        return calls.awaitSecondFactorPolicy(call)
                .thenCompose(policy -> !policy.required() || policy.exempts(request.getClientAddress())
                        ? assignment.get()
                        : admitSignedIn(calls, call, request, assignment));
    }

    private static <T> CompletionStage<T> admitSignedIn(
            Calls calls, Call call, AssignSessionRequest request, Supplier<CompletionStage<T>> assignment) {
        if (request.getSignInToken().isEmpty()) {
            throw required();
        }
        String token = SignInToken.sha256(request.getSignInToken());
        UserName user = Names.user(request.getUser());
        LogTime now = calls.logTime();
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> view.security()
                                .signIn(token)
                                .filter(signIn ->
                                        !signIn.under(view.securitySettings()).isOver(now)
                                                && view.names().isSame(signIn.user(), user))
                                .filter(view::isAuthenticated))
                .thenCompose(found -> {
                    if (found.value().isEmpty()) {
                        throw required();
                    }
                    return assignment.get();
                });
    }

    /** Tells the creator of a sign-in that it waits for a second factor. */
    public static CompletionStage<?> requireNotWaiting(Calls calls, Call call, String tokenSha256) {
        return calls.awaitSecondFactorPolicy(call)
                .thenCompose(policy -> policy.required()
                        ? requireComplete(call, tokenSha256)
                        : CompletableFuture.completedFuture(null));
    }

    private static CompletionStage<Void> requireComplete(Call call, String tokenSha256) {
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> view.security()
                                .signIn(tokenSha256)
                                .map(view::isAuthenticated)
                                .orElse(true))
                .thenAccept(isComplete -> {
                    if (!isComplete.value()) {
                        throw required();
                    }
                });
    }

    /** A gateway on loopback is an administrator, and is known by what it sends. */
    private static boolean isOfGateway(AssignSessionRequest request) {
        Caller caller = Caller.current();
        return caller.asksForAnybody()
                && (!caller.hasAny(AccessTable.ADMINISTRATORS)
                        || !request.getGateway().isEmpty()
                        || request.getUseKnownGroups());
    }

    private static ApiException required() {
        return ApiException.of(ErrorReason.ERROR_REASON_SECOND_FACTOR_REQUIRED);
    }
}
