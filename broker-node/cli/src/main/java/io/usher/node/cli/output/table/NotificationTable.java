package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Notification;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.NotificationRule.Measure;
import java.util.List;

/** Notifications and their rules in tables. */
public final class NotificationTable {
    private static final TableLayout<NotificationRule> RULES = new TableLayout<>(
            NotificationRule::getName,
            List.of(
                    Column.of("NAME", rule -> Wording.id(rule.getName())),
                    Column.of("POOL", rule -> Wording.id(rule.getPool())),
                    Column.of("WHEN", rule -> Wording.word(rule.getMeasure())),
                    Column.of("ABOVE", rule -> value(rule.getMeasure(), rule.getAbove())),
                    Column.of("FOR", rule -> Wording.span(rule.getHoldTime())),
                    Column.of("RAISED", rule -> Wording.id(rule.getRaised()))));

    private static final TableLayout<Notification> LATEST = new TableLayout<>(
            Notification::getName,
            List.of(
                    Column.of("ID", notification -> Wording.id(notification.getName())),
                    Column.of("TIME", notification -> Wording.time(notification.getEventTime())),
                    Column.of("RULE", notification -> Wording.id(notification.getRule())),
                    Column.of("CHANGE", notification -> Wording.state(notification.getChange())),
                    Column.of("POOL", notification -> Wording.id(notification.getPool())),
                    Column.of("FOUND", NotificationTable::found),
                    Column.of("DELIVERY", notification -> Wording.state(notification.getDelivery())),
                    Column.of("PROBLEM", Notification::getProblem),
                    Column.wide("TRIED", notification -> Integer.toString(notification.getAttemptCount())),
                    Column.wide("INCIDENT", notification -> Wording.id(notification.getIncident()))));

    private NotificationTable() {}

    public static TableLayout<NotificationRule> rules() {
        return RULES;
    }

    public static TableLayout<Notification> latest() {
        return LATEST;
    }

    private static String found(Notification notification) {
        return Wording.word(notification.getMeasure()) + " "
                + value(notification.getMeasure(), notification.getFound());
    }

    private static String value(Measure measure, int value) {
        return measure == Measure.MEASURE_SEATS ? value + "%" : Integer.toString(value);
    }
}
