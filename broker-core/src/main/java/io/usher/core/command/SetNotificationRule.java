package io.usher.core.command;

import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationRuleId;

/** Creates or replaces a notification rule; with another condition it starts afresh. */
public record SetNotificationRule(NotificationRuleId id, NotificationCondition condition) implements Command {}
