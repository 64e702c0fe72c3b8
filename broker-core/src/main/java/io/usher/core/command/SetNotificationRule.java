package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRuleId;

/** Creates or replaces a notification rule; with another condition it starts afresh. */
public record SetNotificationRule(NotificationRuleId id, NotificationCondition condition) implements Command {

    @Override
    public FeatureLevel needs() {
        if (condition.measure() == NotificationMeasure.UNHEALTHY_HOSTS) {
            return FeatureLevel.HEALTH;
        }
        if (condition.measure() == NotificationMeasure.FAILED_HOSTS) {
            return FeatureLevel.POWER;
        }
        if (condition.measure().countsGateways()) {
            return FeatureLevel.SECURITY;
        }
        return condition.measure() == NotificationMeasure.STOPPED_SCHEDULES
                ? FeatureLevel.THIRD
                : FeatureLevel.REVISED_DECISIONS;
    }
}
