package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The notification rules, and the latest notifications. */
final class Notifications implements NotificationView {

    private final SortedMap<NotificationRuleId, NotificationRule> rules = new TreeMap<>();
    private final SortedMap<LogPosition, Notification> latest = new TreeMap<>();

    void restore(NotificationImage image) {
        image.rules().forEach(this::put);
        image.latest().forEach(this::put);
    }

    NotificationImage image() {
        return new NotificationImage(List.copyOf(rules.values()), List.copyOf(latest.values()));
    }

    void put(NotificationRule rule) {
        rules.put(rule.id(), rule);
    }

    void remove(NotificationRuleId rule) {
        rules.remove(rule);
    }

    /** Adds or updates a notification. The oldest one is dropped for it, delivered ones first. */
    void put(Notification notification) {
        latest.put(notification.position(), notification);
        if (latest.size() > Limits.NOTIFICATIONS) {
            latest.remove(latest.values().stream()
                    .filter(old -> !old.isPending())
                    .findFirst()
                    .orElseGet(() -> latest.values().iterator().next())
                    .position());
        }
    }

    @Override
    public Optional<NotificationRule> rule(NotificationRuleId id) {
        return Optional.ofNullable(rules.get(id));
    }

    @Override
    public Collection<NotificationRule> rules() {
        return rules.values();
    }

    @Override
    public Optional<Notification> find(LogPosition position) {
        return Optional.ofNullable(latest.get(position));
    }

    @Override
    public Collection<Notification> latest() {
        return latest.values();
    }
}
