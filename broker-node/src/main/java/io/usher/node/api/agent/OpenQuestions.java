package io.usher.node.api.agent;

import com.google.protobuf.util.Durations;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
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

/** The questions on one agent's stream that wait for their answers. Each gets one, in bounded time. Thread-safe. */
final class OpenQuestions {

    /** Of each kind, so that a slow PAM does not keep users from their desktops. */
    static final int MOST = 32;

    private final Consumer<ConnectResponse> send;
    private final Map<Long, CompletableFuture<Answer>> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final Semaphore passwords = new Semaphore(MOST);
    private final Semaphore logons = new Semaphore(MOST);

    private volatile boolean checksPasswords;
    private volatile boolean preparesLogons;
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
            checksPasswords = message.getRegister().getChecksPasswords();
            preparesLogons = message.getRegister().getPreparesLogons();
        } else if (message.hasAnswer()) {
            Optional.ofNullable(open.get(message.getAnswer().getId()))
                    .ifPresent(waiting -> waiting.complete(message.getAnswer()));
        }
    }

    /** Called when the agent has been told that it is registered. */
    void begin(ConnectResponse.Registered told) {
        leaseNanos = Durations.toNanos(told.getHostLease());
    }

    /** A stream outlives a machine that lost its power, but an agent that is silent for a whole lease is gone. */
    boolean isLive() {
        return !isEnded && System.nanoTime() - heardAt < leaseNanos;
    }

    boolean checksPasswords() {
        return checksPasswords;
    }

    CompletionStage<Answer> ask(Question question) {
        if (!(question.hasCheckPassword() ? checksPasswords : preparesLogons)) {
            return CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent is simulated, or of an old release"));
        }
        Semaphore room = question.hasCheckPassword() ? passwords : logons;
        if (!room.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_TRY_AGAIN, MOST + " questions are waiting for its agent"));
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
        open.values().forEach(answer -> answer.complete(failure(Outcome.OUTCOME_TRY_AGAIN, "its agent reconnects")));
    }

    static Answer failure(Outcome outcome, String why) {
        return Answer.newBuilder().setOutcome(outcome).setFailure(why).build();
    }
}
