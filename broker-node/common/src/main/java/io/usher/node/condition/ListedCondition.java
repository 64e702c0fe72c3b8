package io.usher.node.condition;

import java.time.Instant;
import java.util.List;

/**
 * An entry of the site's list of conditions. Machines that report the same text share one.
 *
 * @param condition that of the first subject
 * @param reporters the names of the machines that report it, with a colon; empty if its text names its subject
 * @param since when this broker first saw it
 */
public record ListedCondition(Condition condition, List<String> subjects, String reporters, Instant since) {
    public ListedCondition {
        subjects = List.copyOf(subjects);
    }

    public String message() {
        return reporters + condition.text();
    }

    /** The message without the remedy. */
    public String cause() {
        return reporters + condition.problem().cause();
    }

    public ConditionType type() {
        return condition.type();
    }
}
