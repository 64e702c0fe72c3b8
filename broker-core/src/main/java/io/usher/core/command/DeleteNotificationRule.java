package io.usher.core.command;

import io.usher.core.model.notification.NotificationRuleId;

/** Removes a notification rule, and resolves its open notification. */
public record DeleteNotificationRule(NotificationRuleId id) implements Command {}
