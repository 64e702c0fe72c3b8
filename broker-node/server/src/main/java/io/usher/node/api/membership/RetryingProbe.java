package io.usher.node.api.membership;

import io.usher.node.api.call.RetryDelays;
import io.usher.node.replication.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Repeats a query to another broker for a second, until it succeeds. A broker that has just started is not connected at
 * the first query, and one that has not received the result of an election yet follows a moment later.
 */
final class RetryingProbe {

    /** A broker that takes longer to report its status does not help. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** With less time than this, another query would only replace the previous result by a timeout. */
    private static final Duration TO_ANSWER = Duration.ofMillis(200);

    private RetryingProbe() {}

    /**
     * Asks the broker.
     *
     * @param question never completes exceptionally
     * @return the first good answer, or the last one
     */
    static <A> CompletionStage<A> ask(Function<Deadline, CompletionStage<A>> question, Predicate<A> isGood) {
        return ask(question, isGood, Deadline.after(TIMEOUT));
    }

    private static <A> CompletionStage<A> ask(
            Function<Deadline, CompletionStage<A>> question, Predicate<A> isGood, Deadline deadline) {
        return question.apply(deadline).thenCompose(answer -> {
            boolean isLast = deadline.remaining().compareTo(PAUSE.plus(TO_ANSWER)) <= 0;
            return isLast || isGood.test(answer)
                    ? CompletableFuture.completedFuture(answer)
                    : RetryDelays.after(PAUSE).thenCompose(passed -> ask(question, isGood, deadline));
        });
    }
}
