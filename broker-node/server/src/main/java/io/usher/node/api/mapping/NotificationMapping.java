package io.usher.node.api.mapping;

import io.usher.core.command.DeleteNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.PoolId;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.DeleteNotificationRuleRequest;
import io.usher.proto.v1.Notification.Change;
import io.usher.proto.v1.SetNotificationRuleRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps notifications and their rules. */
public final class NotificationMapping {

    private static final EnumMapping<NotificationMeasure, io.usher.proto.v1.NotificationRule.Measure> MEASURES =
            EnumMapping.of(NotificationMeasure.class, io.usher.proto.v1.NotificationRule.Measure.class, "MEASURE_");
    private static final EnumMapping<DeliveryState, io.usher.proto.v1.Notification.Delivery> DELIVERIES =
            EnumMapping.of(DeliveryState.class, io.usher.proto.v1.Notification.Delivery.class, "DELIVERY_");

    private NotificationMapping() {}

    public static SetNotificationRule toCommand(SetNotificationRuleRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        io.usher.proto.v1.NotificationRule rule = request.getRule();
        Supplier<NotificationRuleId> id = checks.check("rule.name", () -> Names.notificationRule(rule.getName()));
        Supplier<NotificationMeasure> measure = checks.check("rule.measure", () -> MEASURES.toCore(rule.getMeasure()));
        Supplier<Optional<PoolId>> pool = checks.check("rule.pool", () -> Names.optional(rule.getPool(), Names::pool));
        Supplier<Duration> hold = checks.check("rule.hold_time", () -> Times.duration(rule.getHoldTime()));
        NotificationRuleId known = checks.result(id);
        // The fields depend on each other: a threshold for seats is a percentage.
        return new SetNotificationRule(
                known,
                checks.required(
                        "rule",
                        () -> new NotificationCondition(measure.get(), pool.get(), rule.getAbove(), hold.get())));
    }

    public static DeleteNotificationRule toCommand(DeleteNotificationRuleRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        return new DeleteNotificationRule(checks.required("name", () -> Names.notificationRule(request.getName())));
    }

    public static io.usher.proto.v1.NotificationRule toProto(NotificationRule rule) {
        NotificationCondition condition = rule.condition();
        return io.usher.proto.v1.NotificationRule.newBuilder()
                .setName(Names.of(rule.id()))
                .setMeasure(MEASURES.toProto(condition.measure()))
                .setPool(condition.pool().map(Names::of).orElse(""))
                .setAbove(condition.above())
                .setHoldTime(Times.of(condition.hold()))
                .setRaised(rule.watch().raised().map(Names::ofNotification).orElse(""))
                .build();
    }

    public static io.usher.proto.v1.Notification toProto(Notification notification) {
        NotificationCondition condition = notification.condition();
        return io.usher.proto.v1.Notification.newBuilder()
                .setName(Names.ofNotification(notification.position()))
                .setRule(Names.of(notification.rule()))
                .setChange(notification.isResolution() ? Change.CHANGE_RESOLVED : Change.CHANGE_RAISED)
                .setIncident(Names.ofNotification(notification.incident()))
                .setEventTime(Times.of(notification.time()))
                .setMeasure(MEASURES.toProto(condition.measure()))
                .setPool(condition.pool().map(Names::of).orElse(""))
                .setAbove(condition.above())
                .setFound(notification.found())
                .setDelivery(DELIVERIES.toProto(notification.delivery().state()))
                .setAttemptCount(notification.delivery().attempts())
                .setProblem(notification.delivery().problem())
                .build();
    }
}
