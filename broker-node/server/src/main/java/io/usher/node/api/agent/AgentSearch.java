package io.usher.node.api.agent;

import io.usher.core.model.host.HostId;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Sends a question to an agent through all brokers at once, since one may still hold a stream that the agent has left.
 * Asking twice is harmless. A broker that does not reply may be lost, and its agents are then about to move, so the
 * others are asked again meanwhile. Thread-safe.
 */
final class AgentSearch {
    private static final Executor LATER = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    private final HostId host;
    private final Question question;
    private final CompletableFuture<Optional<Answer>> result = new CompletableFuture<>();

    // Both guarded by this.
    private int pending;
    private Optional<Answer> failure = Optional.empty();

    private AgentSearch(HostId host, Question question, int brokers) {
        this.host = host;
        this.question = question;
        this.pending = brokers;
    }

    /** Returns an answer in any case, before the deadline. */
    static CompletionStage<Answer> ask(List<BrokerAgents> brokers, HostId host, Question question, Deadline deadline) {
        AgentSearch search = new AgentSearch(host, question, brokers.size());
        brokers.forEach(search::ask);
        return LogonGrpc.within(deadline, search.result).whenComplete((answer, thrown) -> search.result.cancel(false));
    }

    private void ask(BrokerAgents broker) {
        broker.ask(host, question).whenComplete((answer, thrown) -> {
            if (thrown != null) {
                result.completeExceptionally(thrown);
            } else if (answer.filter(AgentSearch::isFinal).isPresent()) {
                result.complete(answer);
            } else {
                missed(broker, answer);
            }
        });
    }

    private static boolean isFinal(Answer answer) {
        return answer.getOutcome() != Outcome.OUTCOME_TRY_AGAIN && answer.getOutcome() != Outcome.OUTCOME_TOO_SLOW;
    }

    private void missed(BrokerAgents broker, Optional<Answer> answer) {
        Optional<Answer> first;
        synchronized (this) {
            failure = failure.or(() -> answer);
            first = failure;
            if (--pending > 0) {
                LATER.execute(() -> askAgain(broker));
                return;
            }
        }
        result.complete(first);
    }

    private void askAgain(BrokerAgents broker) {
        synchronized (this) {
            if (pending == 0 || result.isDone()) {
                return;
            }
            pending++;
        }
        ask(broker);
    }
}
