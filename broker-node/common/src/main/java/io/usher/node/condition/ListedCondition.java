package io.usher.node.condition;

import java.time.Instant;
import java.util.List;

/**
 * An entry of the site's list of conditions. Machines that report the same text share one.
 *
 * @param condition that of the first subject
 * @param message the text, after the names of the machines that report it
 * @param since when this broker first saw it
 */
public record ListedCondition(Condition condition, List<String> subjects, String message, Instant since) {
    public ListedCondition {
        subjects = List.copyOf(subjects);
    }

    public ConditionType type() {
        return condition.type();
    }
}
