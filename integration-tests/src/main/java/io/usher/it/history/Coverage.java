package io.usher.it.history;

import com.google.protobuf.Message;
import io.usher.core.model.RequestId;
import io.usher.it.client.CallOutcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts what a run has exercised. A run with too little coverage proves nothing, and counts as void instead of passed.
 *
 * @param answered operations that were answered, by method
 * @param refused operations that the site refused, by reason
 * @param notDone operations that were rejected before they were submitted
 * @param unknown operations with an unknown outcome
 * @param retried commands that are in the log more than once
 * @param terms terms in which entries were committed
 */
public record Coverage(
        Map<String, Integer> answered, Map<String, Integer> refused, int notDone, int unknown, int retried, int terms) {

    static Coverage of(List<Operation> operations, CommittedLog log) {
        Map<String, Integer> answered = new TreeMap<>();
        Map<String, Integer> refused = new TreeMap<>();
        int notDone = 0;
        int unknown = 0;
        for (Operation operation : operations) {
            CallOutcome<? extends Message> outcome = operation.outcome();
            switch (outcome) {
                case CallOutcome.Answered<?> _ -> {
                    String method = operation.method();
                    answered.merge(method.substring(method.lastIndexOf('/') + 1), 1, Integer::sum);
                }
                case CallOutcome.Refused<?> refusal -> refused.merge(refusal.reason(), 1, Integer::sum);
                case CallOutcome.NotDone<?> _ -> notDone++;
                default -> unknown++;
            }
        }
        long asked = log.commands().stream()
                .flatMap(command -> command.request().map(RequestId::value).stream())
                .count();
        long different = log.commands().stream()
                .flatMap(command -> command.request().map(RequestId::value).stream())
                .distinct()
                .count();
        return new Coverage(answered, refused, notDone, unknown, (int) (asked - different), log.terms());
    }

    /** Answered operations of a method, such as AssignSession. */
    public int answered(String method) {
        return answered.getOrDefault(method, 0);
    }

    /** All answered operations. */
    public int total() {
        return answered.values().stream().mapToInt(Integer::intValue).sum();
    }
}
