package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationWatch;
import java.util.List;
import java.util.Optional;

/**
 * The notification rules, and the latest notifications.
 *
 * @param rules in order of id
 * @param latest notifications in order of position
 */
public record NotificationImage(List<NotificationRule> rules, List<Notification> latest) {

    /** No rules and no notifications. */
    public static final NotificationImage EMPTY = new NotificationImage(List.of(), List.of());

    public NotificationImage {
        rules = List.copyOf(rules);
        latest = List.copyOf(latest);
    }

    /**
     * The image for a new site, which does not deliver notifications of the old one. Each rule has the state that its
     * receivers last heard of: an undelivered notification is raised anew if its condition still holds. Time since the
     * backup does not count.
     */
    NotificationImage withoutPending() {
        return new NotificationImage(
                rules.stream()
                        .map(rule -> rule.with(new NotificationWatch(raisedAsDelivered(rule), Optional.empty())))
                        .toList(),
                latest.stream()
                        .filter(notification -> !notification.isPending())
                        .toList());
    }

    /**
     * The notification that its receivers still consider open; one that was raised under another condition does not
     * count.
     */
    private Optional<LogPosition> raisedAsDelivered(NotificationRule rule) {
        List<Notification> undelivered = latest.stream()
                .filter(Notification::isPending)
                .filter(notification -> notification.rule().equals(rule.id()))
                .filter(notification -> notification.condition().equals(rule.condition()))
                .toList();
        Optional<LogPosition> raised = rule.watch().raised();
        boolean isDelivered =
                undelivered.stream().noneMatch(notification -> raised.equals(Optional.of(notification.position())));
        return raised.isPresent() && isDelivered
                ? raised
                : undelivered.stream()
                        .findFirst()
                        .filter(Notification::isResolution)
                        .map(Notification::incident);
    }
}
