package io.usher.node.condition;

import java.util.List;

/**
 * A problem that needs an administrator.
 *
 * @param subject a resource name, or {@link #SITE}
 * @param text one line without secrets, in the form of all of Usher's warnings: "what is wrong; what to do"
 */
public record Condition(ConditionType type, String subject, String text) {
    public static final String SITE = "site";

    private static final String SEPARATOR = "; ";

    /** Joins the two parts of a text. The remedy may be empty. */
    public static String text(String cause, String remedy) {
        return remedy.isEmpty() ? cause : cause + SEPARATOR + remedy;
    }

    public static List<String> texts(List<Condition> conditions) {
        return conditions.stream().map(Condition::text).toList();
    }

    public String cause() {
        return text.split(SEPARATOR, 2)[0];
    }

    /** Returns an empty text if there is none. */
    public String remedy() {
        return text.contains(SEPARATOR) ? text.split(SEPARATOR, 2)[1] : "";
    }

    public Condition about(String other) {
        return new Condition(type, other, text);
    }
}
