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
 * A broker that does not reply may be lost, and its agents are then about to move, so the others are asked again
 * meanwhile. Thread-safe.
 */
final class AgentSearch {
    private static final Executor LATER = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    /** Agents refuse an empty question at once. An account lookup would do too, but can reset pam_faillock. */
    private static final Question PROBE = Question.getDefaultInstance();

    private final HostId host;
    private final Question question;
    private final CompletableFuture<Optional<Answer>> result = new CompletableFuture<>();

    private volatile Optional<BrokerAgents> connectedBroker = Optional.empty();

    // Both guarded by this.
    private int pending;
    private Optional<Answer> failure = Optional.empty();

    private AgentSearch(HostId host, Question question, int brokers) {
        this.host = host;
        this.question = question;
        this.pending = brokers;
    }

    /** For a question that is harmless to ask twice. Returns an answer in any case, before the deadline. */
    static CompletionStage<Answer> ask(List<BrokerAgents> brokers, HostId host, Question question, Deadline deadline) {
        return new AgentSearch(host, question, brokers.size()).run(brokers, deadline);
    }

    /** Like {@link #ask}, but sends the question through only one broker: of several, one that the agent answers. */
    static CompletionStage<Answer> askOnce(
            List<BrokerAgents> brokers, HostId host, Question question, Deadline deadline) {
        if (brokers.size() == 1) {
            return LogonGrpc.within(deadline, brokers.get(0).ask(host, question));
        }
        AgentSearch search = new AgentSearch(host, PROBE, brokers.size());
        return search.run(brokers, deadline)
                .thenCompose(probed -> search.connectedBroker
                        .map(broker -> LogonGrpc.within(deadline, broker.ask(host, question)))
                        .orElseGet(() -> CompletableFuture.completedFuture(probed)));
    }

    private CompletionStage<Answer> run(List<BrokerAgents> brokers, Deadline deadline) {
        brokers.forEach(this::ask);
        return LogonGrpc.within(deadline, result).whenComplete((answer, thrown) -> result.cancel(false));
    }

    private void ask(BrokerAgents broker) {
        broker.ask(host, question).whenComplete((answer, thrown) -> {
            if (thrown != null) {
                result.completeExceptionally(thrown);
            } else if (answer.filter(AgentSearch::isFinal).isPresent()) {
                connectedBroker = Optional.of(broker);
                result.complete(answer);
            } else {
                missed(broker, answer);
            }
        });
    }

    static boolean isFinal(Answer answer) {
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
