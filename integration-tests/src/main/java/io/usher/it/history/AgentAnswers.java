package io.usher.it.history;

import com.google.protobuf.Message;
import io.usher.core.model.LogPosition;
import io.usher.it.client.CallOutcome;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.util.Map;
import java.util.Optional;

/** Checks the answers to inventories of hosts, which have no request id but name their position in the log. */
final class AgentAnswers {

    private AgentAnswers() {}

    static boolean isInventory(Operation operation) {
        return operation.request() instanceof ConnectRequest.Inventory;
    }

    /** The answer to a refused redemption has only a reason. */
    static boolean isRedemption(Operation operation) {
        return operation.request() instanceof ConnectRequest.Redeem;
    }

    static Optional<Violation> compare(Operation operation, Map<LogPosition, ExpectedAnswer> expected) {
        if (!(operation.outcome() instanceof CallOutcome.Answered<? extends Message> answered)) {
            return Optional.empty();
        }
        ConnectResponse.InventoryTaken taken = (ConnectResponse.InventoryTaken) answered.answer();
        ExpectedAnswer answer = expected.get(LogPosition.parse(taken.getAsOf()));
        if (answer instanceof ExpectedAnswer.Partial partial) {
            answer = new ExpectedAnswer.Done(
                    taken.getEpoch() == partial.own().getEpoch() ? partial.own() : partial.full());
        }
        if (answer instanceof ExpectedAnswer.Done done && isAnswerOrRepetition(taken, done.body())) {
            return Optional.empty();
        }
        String says = answer instanceof ExpectedAnswer.Done done ? Responses.text(done.body()) : String.valueOf(answer);
        return Optional.of(
                new Violation(WitnessCheck.WRONG_ANSWER, WitnessCheck.about(operation) + ", the log says " + says));
    }

    /**
     * A later inventory without news is not in the log, and gets the same answer if that has no orders. The terms of
     * the host come from a later read.
     */
    private static boolean isAnswerOrRepetition(ConnectResponse.InventoryTaken taken, Message logged) {
        return logged instanceof ConnectResponse.InventoryTaken first
                && (taken.getEpoch() == first.getEpoch()
                        || (taken.getEpoch() > first.getEpoch() && first.getOrdersCount() == 0))
                && taken.toBuilder()
                        .setEpoch(first.getEpoch())
                        .clearTerms()
                        .build()
                        .equals(first);
    }
}
