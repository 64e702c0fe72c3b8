package io.usher.core.decide;

import io.usher.core.command.Answer.NotificationRuleAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.DeleteNotificationRule;
import io.usher.core.command.RecordDelivery;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.NotificationChanged;
import io.usher.core.event.Event.NotificationRuleChanged;
import io.usher.core.event.Event.NotificationRuleDeleted;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.notification.Delivery;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.notification.NotificationWatch;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides notifications. A notification is raised when its measure has been above the threshold for the hold time, and
 * resolved when the measure has been below it for as long, at least a minute. Both are sent once.
 */
public final class NotificationDecider {

    static final CommandTable<NotificationDecider> COMMANDS = CommandTable.of(NotificationDecider::new)
            .on(SetNotificationRule.class, NotificationDecider::set)
            .on(DeleteNotificationRule.class, NotificationDecider::delete)
            .on(ReviewNotificationRule.class, NotificationDecider::review)
            .on(RecordDelivery.class, NotificationDecider::record);

    /** For how long delivery is tried: later the notification is out of date. */
    private static final Duration NEWS = Duration.ofMinutes(30);

    private final BrokerView view;
    private final LogPosition position;
    private final LogTime now;

    private NotificationDecider(BrokerView view, LogPosition position, LogTime now) {
        this.view = view;
        this.position = position;
        this.now = now;
    }

    NotificationDecider(BrokerView view, CommandContext context) {
        this(view, context.position(), context.now());
    }

    /** The rules whose review would have a result at this time. Reads each host once. */
    public static List<NotificationRuleId> due(BrokerView view, LogTime now) {
        NotificationDecider decider =
                new NotificationDecider(view, view.applied().untaken(), now);
        SortedMap<String, PoolUsage> known = new TreeMap<>();
        return view.notifications().rules().stream()
                .filter(rule -> {
                    Optional<PoolId> pool = rule.condition().pool();
                    PoolUsage usage =
                            known.computeIfAbsent(pool.map(PoolId::value).orElse(""), name -> decider.usage(pool));
                    return !decider.review(rule, decider.measure(rule.condition(), usage))
                            .isEmpty();
                })
                .map(NotificationRule::id)
                .toList();
    }

    /** The current value of a condition's measure. Reads each host that it covers. */
    public static int measure(BrokerView view, NotificationCondition condition) {
        return new NotificationDecider(view, view.applied().untaken(), view.now()).measure(condition);
    }

    private Ruling review(ReviewNotificationRule command) {
        return Ruling.done(view.notifications()
                .rule(command.id())
                .map(rule -> review(rule, measure(rule.condition())))
                .orElse(List.of())
                .toArray(Event[]::new));
    }

    private Ruling set(SetNotificationRule command) {
        Optional<NotificationRule> before = view.notifications().rule(command.id());
        if (before.isEmpty() && view.notifications().rules().size() >= Limits.NOTIFICATION_RULES) {
            return Ruling.refuse(
                    RefusalReason.TOO_MANY, "kind", "notification rules", "bound", Limits.NOTIFICATION_RULES);
        }
        NotificationCondition condition = command.condition();
        if (condition.pool().filter(pool -> view.pool(pool).isEmpty()).isPresent()) {
            return PoolDecider.notFound(condition.pool().get());
        }
        // Setting an unchanged rule again must not repeat a raised notification.
        if (before.filter(rule -> rule.condition().equals(condition)).isPresent()) {
            return Ruling.answer(new NotificationRuleAnswer(before.get()));
        }
        NotificationRule rule = new NotificationRule(command.id(), condition, NotificationWatch.CALM, position);
        List<Event> events = new ArrayList<>();
        events.add(new NotificationRuleChanged(rule));
        before.flatMap(this::over).ifPresent(events::add);
        return Ruling.answer(new NotificationRuleAnswer(rule), events.toArray(Event[]::new));
    }

    private Ruling delete(DeleteNotificationRule command) {
        NotificationRuleId id = command.id();
        Optional<NotificationRule> before = view.notifications().rule(id);
        if (before.isEmpty()) {
            return Ruling.refuse(RefusalReason.NOTIFICATION_RULE_NOT_FOUND, "rule", id);
        }
        List<Event> events = new ArrayList<>();
        events.add(new NotificationRuleDeleted(id));
        before.flatMap(this::over).ifPresent(events::add);
        return Ruling.done(events.toArray(Event[]::new));
    }

    /** Resolves the notification that the rule has raised, since the rule is no longer checked. */
    private Optional<Event> over(NotificationRule rule) {
        return rule.watch().raised().map(raised -> tell(rule, measure(rule.condition()), raised));
    }

    private List<Event> review(NotificationRule rule, int found) {
        NotificationWatch watch = rule.watch();
        boolean isRaised = watch.raised().isPresent();
        if (found > rule.condition().above() == isRaised) {
            return watch.turned().isEmpty()
                    ? List.of()
                    : List.of(watched(rule, new NotificationWatch(watch.raised(), Optional.empty())));
        }
        LogTime turned = watch.turned().orElse(now);
        Duration needed = isRaised ? rule.condition().calm() : rule.condition().hold();
        if (turned.plus(needed).isAfter(now)) {
            return watch.turned().isPresent()
                    ? List.of()
                    : List.of(watched(rule, new NotificationWatch(watch.raised(), Optional.of(now))));
        }
        Optional<LogPosition> raised = isRaised ? Optional.empty() : Optional.of(position);
        return List.of(
                watched(rule, new NotificationWatch(raised, Optional.empty())),
                tell(rule, found, watch.raised().orElse(position)));
    }

    private static Event watched(NotificationRule rule, NotificationWatch watch) {
        return new NotificationRuleChanged(rule.with(watch));
    }

    private Event tell(NotificationRule rule, int found, LogPosition incident) {
        return new NotificationChanged(
                new Notification(position, now, rule.id(), rule.condition(), found, incident, Delivery.NOT_TRIED));
    }

    private Ruling record(RecordDelivery command) {
        return view.notifications()
                .find(command.notification())
                .filter(Notification::isPending)
                .map(sent -> Ruling.done(new NotificationChanged(
                        sent.with(sent.delivery().tried(state(sent, command), command.problem())))))
                .orElse(Ruling.done());
    }

    private DeliveryState state(Notification sent, RecordDelivery command) {
        if (command.problem().isEmpty()) {
            return DeliveryState.DELIVERED;
        }
        return sent.time().plus(NEWS).isAfter(now) ? DeliveryState.PENDING : DeliveryState.GIVEN_UP;
    }

    private int measure(NotificationCondition condition) {
        return measure(condition, usage(condition.pool()));
    }

    /** The value that the condition compares with its threshold. */
    private int measure(NotificationCondition condition, PoolUsage usage) {
        return switch (condition.measure()) {
            case SEATS -> usage.percent();
            case SESSIONS -> (int) usage.sessions();
            case LOST_HOSTS -> (int) usage.lostHosts();
            case FAILED_HOSTS, UNHEALTHY_HOSTS ->
                (int) condition.pool().map(view::hostsOf).orElseGet(view::hosts).stream()
                        .filter(condition.measure()::counts)
                        .count();
            case STOPPED_SCHEDULES -> (int) usage.stoppedSchedules();
            case DOWN_GATEWAYS, EXPIRING_GATEWAYS ->
                (int) view.gateways().all().stream()
                        .filter(gateway -> condition.measure().counts(gateway, now))
                        .count();
        };
    }

    private PoolUsage usage(Optional<PoolId> pool) {
        return pool.map(id -> PoolUsage.of(view, id)).orElseGet(() -> PoolUsage.of(view));
    }
}
