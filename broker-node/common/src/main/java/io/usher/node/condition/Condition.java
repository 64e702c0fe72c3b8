package io.usher.node.condition;

import java.util.List;

/**
 * A problem that needs an administrator.
 *
 * @param subject a resource name, or {@link #SITE}
 */
public record Condition(ConditionType type, String subject, Problem problem) {
    public static final String SITE = "site";

    public static List<String> texts(List<Condition> conditions) {
        return conditions.stream().map(Condition::text).toList();
    }

    public String text() {
        return problem.toString();
    }

    public Condition about(String other) {
        return new Condition(type, other, problem);
    }
}
