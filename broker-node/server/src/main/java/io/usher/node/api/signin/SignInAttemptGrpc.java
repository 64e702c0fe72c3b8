package io.usher.node.api.signin;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.UnlockSignIn;
import io.usher.core.model.RequestId;
import io.usher.core.model.security.SignInFailure.Reason;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.CallOrigin;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.BeginSignInAttemptRequest;
import io.usher.proto.v1.BeginSignInAttemptResponse;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptResponse;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.UnlockSignInRequest;
import io.usher.proto.v1.UnlockSignInResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for attempts to sign in, by passing every call to the primary. */
public final class SignInAttemptGrpc extends SignInAttemptServiceGrpc.SignInAttemptServiceImplBase {

    private final Calls calls;
    private final PrimaryCalls primary;
    private final SignInAttempts attempts;
    private final StaffAccounts staff;

    public SignInAttemptGrpc(Calls calls, PrimaryCalls primary, SignInAttempts attempts, StaffAccounts staff) {
        this.staff = staff;
        this.calls = calls;
        this.primary = primary;
        this.attempts = attempts;
    }

    @Override
    public void beginSignInAttempt(
            BeginSignInAttemptRequest request, StreamObserver<BeginSignInAttemptResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            String id = id(request.getAttemptId());
            UserName typed = checks.required("user", () -> new UserName(request.getUser()));
            SignInSource source = source(call, request.getClientAddress());
            String browser =
                    checks.required("browser_secret", () -> SignInFields.browserSha256(request.getBrowserSecret()));
            return primary.serve(
                    call,
                    SignInAttemptServiceGrpc.getBeginSignInAttemptMethod(),
                    request,
                    control -> attempts.begin(call, id, typed, source, browser).thenCompose(wait -> begun(call, wait)));
        });
    }

    private static CompletionStage<BeginSignInAttemptResponse> begun(Call call, Duration wait) {
        BeginSignInAttemptResponse.Builder response = BeginSignInAttemptResponse.newBuilder();
        if (!wait.isZero()) {
            return CompletableFuture.completedFuture(
                    response.setRetryDelay(Times.of(wait)).build());
        }
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> view.securitySettings().secondFactor().required())
                .thenApply(isNeeded ->
                        response.setFactorBeforePasswordChange(isNeeded.value()).build());
    }

    @Override
    public void finishSignInAttempt(
            FinishSignInAttemptRequest request, StreamObserver<FinishSignInAttemptResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            String id = id(request.getAttemptId());
            Optional<Reason> failure = checks.required("outcome", () -> failure(request));
            Optional<UserName> account =
                    checks.required("account", () -> Names.optional(request.getAccount(), Names::user));
            SignInSource source = source(call, request.getClientAddress());
            return primary.serve(call, SignInAttemptServiceGrpc.getFinishSignInAttemptMethod(), request, control -> {
                attempts.finish(id, failure, account, source);
                return CompletableFuture.completedFuture(FinishSignInAttemptResponse.getDefaultInstance());
            });
        });
    }

    @Override
    public void unlockSignIn(UnlockSignInRequest request, StreamObserver<UnlockSignInResponse> observer) {
        calls.answer(request, observer, call -> {
            UserName user = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("user", () -> Names.user(request.getUser()));
            // The broker that passed a call on has checked its caller.
            return request.getNewAccount() && CallOrigin.passedOn().isEmpty()
                    ? staff.guard(call, "linking a staff member to a new account", user)
                            .thenCompose(allowed -> unlock(call, user, request))
                    : unlock(call, user, request);
        });
    }

    private CompletionStage<UnlockSignInResponse> unlock(Call call, UserName user, UnlockSignInRequest request) {
        return primary.serve(
                call,
                SignInAttemptServiceGrpc.getUnlockSignInMethod(),
                request,
                control -> call.submit(new UnlockSignIn(user, request.getNewAccount()), request.getRequestId())
                        .thenApply(committed -> {
                            if (!request.getValidateOnly()) {
                                attempts.unlock(user);
                            }
                            return UnlockSignInResponse.newBuilder()
                                    .setHeader(call.header(committed))
                                    .build();
                        }));
    }

    private static String id(String text) {
        return new FieldChecks().required("attempt_id", () -> new RequestId(text).value());
    }

    private static SignInSource source(Call call, String clientAddress) {
        return new FieldChecks()
                .required("client_address", () -> SignInFields.source(call, SignInFields.address(clientAddress)));
    }

    private static Optional<Reason> failure(FinishSignInAttemptRequest request) {
        return switch (request.getOutcome()) {
            case OUTCOME_ACCEPTED -> Optional.empty();
            case OUTCOME_WRONG_PASSWORD ->
                Optional.of(
                        switch (request.getAccountProblem()) {
                            case ACCOUNT_PROBLEM_LOCKED -> Reason.ACCOUNT_LOCKED;
                            case ACCOUNT_PROBLEM_RESTRICTED -> Reason.ACCOUNT_RESTRICTED;
                            case ACCOUNT_PROBLEM_UNSPECIFIED, UNRECOGNIZED -> Reason.WRONG_PASSWORD;
                        });
            case OUTCOME_PROVIDER_REFUSED -> Optional.of(Reason.PROVIDER_REFUSED);
            case OUTCOME_UNAVAILABLE -> Optional.of(Reason.UNAVAILABLE);
            case OUTCOME_PASSWORD_EXPIRED -> Optional.of(Reason.PASSWORD_EXPIRED);
            case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("must be set to a known outcome");
        };
    }
}
