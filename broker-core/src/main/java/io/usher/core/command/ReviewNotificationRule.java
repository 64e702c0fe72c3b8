package io.usher.core.command;

import io.usher.core.model.notification.NotificationRuleId;

/**
 * Checks whether a rule has to notify. Proposed by the primary; harmless when there is nothing to report, and for a
 * rule that is gone.
 */
public record ReviewNotificationRule(NotificationRuleId id) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Records only what is new. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
