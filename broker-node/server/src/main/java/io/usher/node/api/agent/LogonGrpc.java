package io.usher.node.api.agent;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RequestActions;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.SignInLookup;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.ActionMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.PoolMapping;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.EndOwnSessionRequest;
import io.usher.proto.v1.EndOwnSessionResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetAccountGroupsRequest;
import io.usher.proto.v1.GetAccountGroupsResponse;
import io.usher.proto.v1.GetScreenLockRequest;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.RequestActionsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards requests from portals to agents, whichever broker they are connected to. */
public final class LogonGrpc extends LogonServiceGrpc.LogonServiceImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(LogonGrpc.class);
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    /** A host rejects an unknown name faster than a wrong password, and the caller must not see the difference. */
    private static final Duration SHORTEST_REFUSAL = Duration.ofSeconds(1);

    private static final int MAX_PASSWORD_CHARACTERS = 255;
    private static final Answer NOT_CONNECTED =
            OpenQuestions.failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is not connected");

    private final Calls calls;
    private final Supplier<List<BrokerAgents>> brokers;
    private final SignInLookup signIns;

    /** @param brokers all brokers of the site at present, including this one */
    public LogonGrpc(Calls calls, Supplier<List<BrokerAgents>> brokers, SignInLookup signIns) {
        this.signIns = signIns;
        this.calls = calls;
        this.brokers = brokers;
    }

    @Override
    public void checkPassword(CheckPasswordRequest request, StreamObserver<CheckPasswordResponse> observer) {
        calls.answer(observer, call -> {
            UserName user = checked(request);
            CompletableFuture<Void> earliest = RetryDelays.after(SHORTEST_REFUSAL);
            return HostPasswordCheck.run(call, brokers.get(), user, request)
                    .thenCompose(verdict -> call.read(Freshness.STALE, view -> counted(view, user, verdict)))
                    .thenApply(ReadResult::value)
                    .thenCompose(verdict -> verdict.getAccepted()
                            ? CompletableFuture.completedFuture(verdict)
                            : earliest.thenApply(waited -> verdict));
        });
    }

    /** Returns as much of a host's verdict as counts in this site. */
    private static CheckPasswordResponse counted(BrokerView view, UserName asked, CheckPasswordResponse verdict) {
        NameForm names = view.names();
        boolean isOtherUser = !names.user(NameForm.lowerCase(verdict.getAccount()))
                .equals(names.user(NameForm.lowerCase(asked.value())));
        if (verdict.getAccepted() && isOtherUser) {
            LOG.warn(
                    "refused a sign-in: {} accepted the password for another account than it was asked about",
                    verdict.getHost());
            return CheckPasswordResponse.getDefaultInstance();
        }
        return verdict;
    }

    /** Errors repeat neither field, since people type passwords into both. */
    private static UserName checked(CheckPasswordRequest request) {
        FieldChecks checks = new FieldChecks();
        String user = request.getUser();
        if (!NameForm.isVisible(user)
                || user.length() > UserName.MAX_LENGTH
                || user.chars().anyMatch(Character::isISOControl)) {
            checks.violate("user", "must have 1 to " + UserName.MAX_LENGTH + " characters, and no control characters");
        }
        checkPassword(checks, "password", request.getPassword());
        if (!request.getNewPassword().isEmpty()) {
            checkPassword(checks, "new_password", request.getNewPassword());
        }
        return checks.result(() -> new UserName(user));
    }

    private static void checkPassword(FieldChecks checks, String field, String password) {
        if (password.isEmpty() || password.length() > MAX_PASSWORD_CHARACTERS || password.indexOf(0) >= 0) {
            checks.violate(field, "must have 1 to " + MAX_PASSWORD_CHARACTERS + " characters, and no zero byte");
        }
    }

    @Override
    public void getAccountGroups(GetAccountGroupsRequest request, StreamObserver<GetAccountGroupsResponse> observer) {
        calls.answer(observer, call -> {
            ResourceId resource = new FieldChecks().required("resource", () -> Names.resource(request.getResource()));
            return signIn(call, request.getSignInTokenSha256())
                    .thenCompose(signIn -> AccountGroups.of(call, brokers.get(), signIn, resource));
        });
    }

    @Override
    public void endOwnSession(EndOwnSessionRequest request, StreamObserver<EndOwnSessionResponse> observer) {
        calls.answer(observer, call -> {
            SessionId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("session", () -> Names.session(request.getSession()));
            RequestActionsRequest action = RequestActionsRequest.newBuilder()
                    .setKind(request.getForce() ? Action.Kind.KIND_RESET : Action.Kind.KIND_LOG_OFF)
                    .setSession(request.getSession())
                    .build();
            return signIn(call, request.getSignInTokenSha256())
                    .thenCompose(signIn -> call.read(
                            Freshness.LINEARIZABLE,
                            view -> view.session(id)
                                    .filter(session -> view.names().isSame(signIn.user(), session.user()))))
                    .thenCompose(own -> {
                        if (own.value().isEmpty()) {
                            throw ApiException.of(
                                    ErrorReason.ERROR_REASON_SESSION_NOT_FOUND, new Detail("session", id.toString()));
                        }
                        call.refundIfUnavailable(calls.quotas()
                                .charge(
                                        Quota.LOG_OFFS,
                                        call.names().user(own.value().get().user())));
                        RequestActions command = ActionMapping.toCommand(action);
                        return call.submit(
                                new RequestActions(command.target(), command.order(), true), request.getRequestId());
                    })
                    .thenApply(committed -> EndOwnSessionResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    @Override
    public void getScreenLock(GetScreenLockRequest request, StreamObserver<GetScreenLockResponse> observer) {
        calls.answer(observer, call -> {
            SessionId id = new FieldChecks().required("session", () -> Names.session(request.getSession()));
            return ScreenLockQuery.run(call, brokers.get(), id, calls::logTime);
        });
    }

    private CompletionStage<SignIn> signIn(Call call, String tokenSha256) {
        FieldChecks checks = new FieldChecks();
        if (!SHA_256.matcher(tokenSha256).matches()) {
            checks.violate("sign_in_token_sha256", "must be 64 hexadecimal digits in lower case");
        }
        return checks.result(() -> signIns.find(call, tokenSha256))
                .thenApply(found ->
                        found.value().orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SIGN_IN_NOT_FOUND)));
    }

    @Override
    public void prepareLogon(PrepareLogonRequest request, StreamObserver<PrepareLogonResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            if (!request.getPassword().isEmpty()) {
                checkPassword(checks, "password", request.getPassword());
            }
            SessionId id = checks.required("session", () -> Names.session(request.getSession()));
            CompletionStage<Optional<SignIn>> shown =
                    request.getSignInTokenSha256().isEmpty()
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : signIn(call, request.getSignInTokenSha256()).thenApply(Optional::of);
            return shown.thenCompose(
                            signIn -> call.read(Freshness.LINEARIZABLE, view -> LogonPermit.of(view, id, signIn)))
                    .thenCompose(found -> {
                        LogonPermit permit = found.value();
                        Session session = permit.session(id);
                        call.refundIfUnavailable(
                                calls.quotas().charge(Quota.LOGONS, call.names().user(session.user())));
                        return AgentSearch.ask(
                                        brokers.get(),
                                        session.host(),
                                        permit.question(session, request),
                                        call.deadline())
                                .thenApply(answer -> permit.checked(prepared(session.host(), answer)))
                                .thenCompose(logon -> withIdleTimeout(call, session.host(), logon))
                                .thenCompose(logon -> recorded(call, id, logon));
                    });
        });
    }

    private static CompletionStage<PrepareLogonResponse> withIdleTimeout(
            Call call, HostId host, PrepareLogonResponse logon) {
        return call.read(Freshness.STALE, view -> PoolMapping.idleTimeout(view, host))
                .thenApply(found -> found.value()
                        .map(timeout ->
                                logon.toBuilder().setIdleTimeout(timeout).build())
                        .orElse(logon));
    }

    /** A portal gets no logon that is not on record. */
    private static CompletionStage<PrepareLogonResponse> recorded(Call call, SessionId id, PrepareLogonResponse logon) {
        String portal = call.origin().map(Origin::identity).orElse("");
        return call.submit(
                        new RecordLogon(id, portal, !logon.getOneTimePassword().isEmpty()), "")
                .thenApply(committed -> logon);
    }

    private static PrepareLogonResponse prepared(HostId host, Answer answer) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE -> answer.getLogon();
            case OUTCOME_TRY_AGAIN, OUTCOME_TOO_SLOW -> throw unavailable("host " + host, answer.getFailure());
            case OUTCOME_ACCOUNT_LOCKED ->
                throw ApiException.of(ErrorReason.ERROR_REASON_ACCOUNT_LOCKED, new Detail("host", host.value()));
            case OUTCOME_TLS_TOO_OLD ->
                throw ApiException.of(ErrorReason.ERROR_REASON_HOST_TLS_TOO_OLD, new Detail("host", host.value()));
            case OUTCOME_IMPOSSIBLE, OUTCOME_UNKNOWN_ACCOUNT, OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_HOST_PREPARES_NO_LOGONS,
                        new Detail("host", host.value()),
                        new Detail("detail", answer.getFailure()));
        };
    }

    /** Returns an answer in any case, before the caller's deadline. */
    static CompletionStage<Answer> within(Deadline deadline, CompletionStage<Optional<Answer>> asked) {
        return asked.thenApply(answer -> answer.orElse(NOT_CONNECTED))
                .toCompletableFuture()
                .completeOnTimeout(
                        OpenQuestions.failure(Outcome.OUTCOME_TOO_SLOW, "its agent did not answer in time"),
                        deadline.remaining().toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    static ApiException unavailable(String asked, String why) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_AGENT_UNAVAILABLE, new Detail("asked", asked), new Detail("detail", why));
    }
}
