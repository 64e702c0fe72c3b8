package io.usher.node.api.agent;

import com.google.protobuf.util.Durations;
import io.usher.core.model.host.HostId;
import io.usher.node.api.agent.BrokerAgents.SurveyReply;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectRequest.Register;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ConnectResponse.Question;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The pending requests on one agent's stream. Each gets a response within a time limit. Thread-safe. */
final class OpenQuestions {

    /** Of each kind, so that a slow PAM does not keep users from their desktops. */
    static final int MAX = 32;

    /** All users of a host reconnect together when their gateway fails. */
    private static final int MAX_LOGONS = 1024;

    private static final int MAX_ANSWER_BYTES = 64 << 10;
    /** For questions that go to every host of a pool, whose answers have to fit into one message together. */
    private static final int MAX_BRIEF_ANSWER_BYTES = 64;

    private final Consumer<ConnectResponse> send;
    private final Map<Long, CompletableFuture<Answer>> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final Semaphore passwords = new Semaphore(MAX);
    private final Semaphore logons = new Semaphore(MAX_LOGONS);
    private final Semaphore applications = new Semaphore(MAX);
    private final Semaphore shadows = new Semaphore(MAX);

    private volatile Register registration = Register.getDefaultInstance();
    private volatile boolean isEnded;
    private volatile long heardAt;
    private volatile long leaseNanos;

    OpenQuestions(Consumer<ConnectResponse> send) {
        this.send = send;
    }

    /** Called with every message of the agent. */
    void heard(ConnectRequest message) {
        heardAt = System.nanoTime();
        if (message.hasRegister()) {
            registration = message.getRegister();
        } else if (message.hasAnswer()) {
            Optional.ofNullable(open.get(message.getAnswer().getId()))
                    .ifPresent(waiting -> waiting.complete(message.getAnswer()));
        }
    }

    /** Called when the agent has been told that it is registered. */
    void begin(ConnectResponse.Registered registered) {
        leaseNanos = Durations.toNanos(registered.getHostLease());
    }

    /** A stream outlives a machine that lost its power, but an agent that is silent for a whole lease is gone. */
    boolean isLive() {
        return !isEnded && System.nanoTime() - heardAt < leaseNanos;
    }

    boolean checksPasswords() {
        return registration.getChecksPasswords();
    }

    /** Asks about applications; empty if the agent gives no usable answer. */
    CompletionStage<Optional<SurveyReply>> survey(HostId host, ApplicationQuestion question) {
        Register known = registration;
        String problem = known.getSessionHelperProblem();
        if (!known.getListsApplications()) {
            return CompletableFuture.completedFuture(Optional.of(new SurveyReply(host, Optional.empty(), problem)));
        }
        int maxBytes = question.hasListFrom() || question.hasIconOf() ? MAX_ANSWER_BYTES : MAX_BRIEF_ANSWER_BYTES;
        return ask(Question.newBuilder().setApplications(question).build())
                .thenApply(answer -> Optional.of(answer)
                        .filter(found -> found.getOutcome() == Outcome.OUTCOME_DONE)
                        .map(Answer::getApplications)
                        .filter(found -> found.getSerializedSize() <= maxBytes)
                        .map(found -> new SurveyReply(host, Optional.of(found), problem)));
    }

    CompletionStage<Answer> ask(Question question) {
        return switch (question.getQuestionCase()) {
            case CHECK_PASSWORD -> ask(question, registration.getChecksPasswords(), passwords);
            case CHECK_ACCOUNT -> ask(question, registration.getChecksAccounts(), passwords);
            case APPLICATIONS -> ask(question, registration.getListsApplications(), applications);
            // A simulated agent has no session host to check, and prepares no logons either.
            case CHECK_HOST -> ask(question, registration.getPreparesLogons(), applications);
            case USERS ->
                ask(
                        question,
                        registration.getPreparesLogons(),
                        question.getUsers().hasScreenLock() ? logons : applications);
            case SHADOW ->
                registration.getSharesScreens()
                        ? ask(question, true, shadows)
                        : CompletableFuture.completedFuture(failure(
                                Outcome.OUTCOME_IMPOSSIBLE, "its host needs xrdp, and an agent with an RDP listener"));
            case PREPARE_LOGON, QUESTION_NOT_SET -> ask(question, registration.getPreparesLogons(), logons);
        };
    }

    private CompletionStage<Answer> ask(Question question, boolean isSupported, Semaphore room) {
        if (!isSupported) {
            return CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent is simulated, or is not set up for this"));
        }
        if (!room.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_TRY_AGAIN, "too many requests are waiting for its agent"));
        }
        long id = ids.incrementAndGet();
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        open.put(id, answer);
        CompletionStage<Answer> settled = answer.completeOnTimeout(
                        failure(Outcome.OUTCOME_TOO_SLOW, "its agent did not answer in time"),
                        BrokerAgents.timeLimit(question).toMillis(),
                        TimeUnit.MILLISECONDS)
                .whenComplete((done, failed) -> {
                    open.remove(id);
                    room.release();
                });
        send.accept(ConnectResponse.newBuilder()
                .setQuestion(question.toBuilder().setId(id))
                .build());
        if (isEnded) {
            end();
        }
        return settled;
    }

    /** Called when the stream has ended. */
    void end() {
        isEnded = true;
        open.values()
                .forEach(answer -> answer.complete(failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is reconnecting")));
    }

    static Answer failure(Outcome outcome, String why) {
        return Answer.newBuilder().setOutcome(outcome).setFailure(why).build();
    }
}
