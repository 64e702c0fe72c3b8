package io.usher.node.replication.codec;

import static io.usher.node.replication.codec.ModelSamples.at;

import io.usher.core.model.LogTime;
import io.usher.core.model.notification.Delivery;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.notification.NotificationWatch;
import io.usher.core.model.pool.PoolId;
import java.time.Duration;
import java.util.Optional;

/** A rule and a notification with no field at its default. */
final class NotificationSamples {

    static final NotificationRule RULE = new NotificationRule(
            new NotificationRuleId("full"),
            new NotificationCondition(
                    NotificationMeasure.SEATS, Optional.of(new PoolId("desks")), 90, Duration.ofMillis(300_001)),
            new NotificationWatch(Optional.of(at(953, 1)), Optional.of(new LogTime(1_700_000_000_021L))),
            at(952, 7));

    static final Notification NOTIFICATION = new Notification(
            at(953, 2),
            new LogTime(1_700_000_000_020L),
            RULE.id(),
            RULE.condition(),
            93,
            at(953, 1),
            new Delivery(DeliveryState.GIVEN_UP, 12, "status 503"));

    private NotificationSamples() {}
}
