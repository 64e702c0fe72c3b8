package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.DeleteNotificationRule;
import io.usher.core.command.RecordDelivery;
import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.model.LogPosition;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of notifications with low thresholds, and what the primary makes of them. */
final class NotificationCommands {

    private final Chance chance;

    NotificationCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {
        int kind = chance.between(1, 20);
        if (kind <= 3) {
            return new SetNotificationRule(rule(), condition());
        }
        if (kind == 4) {
            return new DeleteNotificationRule(rule());
        }
        return kind <= 15 ? new ReviewNotificationRule(rule()) : delivery(view);
    }

    private NotificationCondition condition() {
        NotificationMeasure measure = chance.oneOf(List.of(NotificationMeasure.values()));
        return new NotificationCondition(
                measure,
                chance.percent(50) || measure.countsGateways()
                        ? Optional.empty()
                        : Optional.of(chance.oneOf(Names.USED_POOLS)),
                chance.between(0, 3),
                Duration.ofSeconds(chance.between(0, 10)));
    }

    private Command delivery(BrokerView view) {
        List<Notification> latest = new ArrayList<>(view.notifications().latest());
        LogPosition position =
                latest.isEmpty() ? new LogPosition(1, 0) : chance.oneOf(latest).position();
        return new RecordDelivery(position, chance.percent(50) ? "" : "status 503");
    }

    private NotificationRuleId rule() {
        return chance.oneOf(Names.NOTIFICATION_RULES);
    }
}
