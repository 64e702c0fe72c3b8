package io.usher.node.api.agent;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Delays;
import io.usher.node.api.call.FieldChecks;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Passes the questions of portals on to agents, at whichever broker their streams end. */
public final class LogonGrpc extends LogonServiceGrpc.LogonServiceImplBase {

    /** A host finds an unknown name sooner than a wrong password, and the caller must not see the difference. */
    private static final Duration SHORTEST_REFUSAL = Duration.ofSeconds(1);

    private static final int MOST_PASSWORD_CHARACTERS = 255;
    private static final Answer NOT_CONNECTED =
            OpenQuestions.failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is not connected");

    private final Calls calls;
    private final Supplier<List<BrokerAgents>> brokers;

    /** @param brokers all brokers of the site at present, including this one */
    public LogonGrpc(Calls calls, Supplier<List<BrokerAgents>> brokers) {
        this.calls = calls;
        this.brokers = brokers;
    }

    @Override
    public void checkPassword(CheckPasswordRequest request, StreamObserver<CheckPasswordResponse> observer) {
        calls.answer(observer, call -> {
            UserName user = checked(request);
            CompletableFuture<Void> earliest = Delays.after(SHORTEST_REFUSAL);
            return HostPasswordCheck.run(call, brokers.get(), user, request)
                    .thenCompose(verdict -> verdict.getAccepted()
                            ? CompletableFuture.completedFuture(verdict)
                            : earliest.thenApply(waited -> verdict));
        });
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
        String password = request.getPassword();
        if (password.isEmpty() || password.length() > MOST_PASSWORD_CHARACTERS || password.indexOf(0) >= 0) {
            checks.violate("password", "must have 1 to " + MOST_PASSWORD_CHARACTERS + " characters, and no zero byte");
        }
        return checks.result(() -> new UserName(user));
    }

    @Override
    public void prepareLogon(PrepareLogonRequest request, StreamObserver<PrepareLogonResponse> observer) {
        calls.answer(observer, call -> {
            SessionId id = new FieldChecks().required("session", () -> Names.session(request.getSession()));
            return call.read(Freshness.LINEARIZABLE, view -> view.session(id))
                    .thenCompose(found -> prepare(live(id, found.value()), request, call.deadline()));
        });
    }

    private static Session live(SessionId id, Optional<Session> found) {
        Detail named = new Detail("session", id.toString());
        Session session = found.filter(known -> known.state() != SessionState.ENDED)
                .orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SESSION_NOT_FOUND, named));
        if (session.isLoggingOff()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_SESSION_ENDING, named);
        }
        return session;
    }

    /**
     * Asks all brokers at once, since one may still hold a stream that the agent has left. Asking twice is harmless.
     */
    private CompletionStage<PrepareLogonResponse> prepare(
            Session session, PrepareLogonRequest request, Deadline deadline) {
        HostId host = session.host();
        Question question = Question.newBuilder()
                .setPrepareLogon(request)
                .setUser(session.user().value())
                .build();
        CompletableFuture<Optional<Answer>> first = new CompletableFuture<>();
        CompletionStage<Optional<Answer>> any = CompletableFuture.completedFuture(Optional.empty());
        for (BrokerAgents broker : brokers.get()) {
            CompletionStage<Optional<Answer>> asked = broker.ask(host, question).thenApply(answer -> {
                if (answer.filter(told -> told.getOutcome() == Outcome.OUTCOME_DONE)
                        .isPresent()) {
                    first.complete(answer);
                }
                return answer;
            });
            any = any.thenCombine(asked, (one, other) -> one.or(() -> other));
        }
        return within(deadline, first.applyToEither(any, answer -> answer)).thenApply(answer -> prepared(host, answer));
    }

    private static PrepareLogonResponse prepared(HostId host, Answer answer) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE -> answer.getLogon();
            case OUTCOME_TRY_AGAIN, OUTCOME_TOO_SLOW -> throw unavailable("host " + host, answer.getFailure());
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
