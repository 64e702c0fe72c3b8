package io.usher.core.model.notification;

import io.usher.core.model.Identifier;

/**
 * Names a notification rule. Chosen by people.
 *
 * @param value 1 to 63 characters of a-z, 0-9, and inside also '-' and '.'
 */
public record NotificationRuleId(String value) implements Comparable<NotificationRuleId> {

    public NotificationRuleId {
        Identifier.require("id of a notification rule", value);
    }

    @Override
    public int compareTo(NotificationRuleId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
