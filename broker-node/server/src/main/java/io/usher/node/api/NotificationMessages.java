package io.usher.node.api;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.usher.core.forecast.ConditionNow;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.host.Host;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.security.Origin;
import io.usher.node.api.health.HealthWarnings;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.NotificationMapping;
import io.usher.node.condition.ListedCondition;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.Notification.Change;
import io.usher.proto.v1.NotificationMessage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the notifications for administrators, as text and as JSON. */
public final class NotificationMessages {

    /**
     * A message.
     *
     * @param id the same for every delivery of the same notification, and unique otherwise
     * @param text the whole message in one line, for people
     * @param json the whole message, for programs
     */
    public record Message(String id, String text, String json) {}

    private final SiteId site;
    private final BrokerId broker;

    /** @param broker the broker that sends the message */
    public NotificationMessages(SiteId site, BrokerId broker) {
        this.site = site;
        this.broker = broker;
    }

    /**
     * Returns the message about a problem of the site.
     *
     * @param present current state of the condition when the message is sent
     */
    public Message of(Notification notification, ConditionNow present) {
        return message(
                site + "/" + Names.ofNotification(notification.position()),
                text(notification, present),
                NotificationMapping.toProto(notification).toBuilder()
                        .setFound(present.found())
                        .build(),
                present);
    }

    /**
     * Returns the message that this broker knows of no primary, or knows one again.
     *
     * @param since when the outage began
     */
    public Message ofNoPrimary(Instant since, boolean isOver, Instant now) {
        String incident = site + "/no-primary/" + broker + "/" + since.toEpochMilli();
        String text = isOver
                ? "Resolved: broker " + broker + " of site " + site + " has a primary again"
                : "broker " + broker + " of site " + site + " has had no primary since "
                        + since.truncatedTo(ChronoUnit.SECONDS)
                        + ": it cannot assign sessions; see 'usher cluster status'";
        return message(
                isOver ? incident + "/over" : incident,
                text,
                unlogged("no-primary", incident, isOver, now),
                new ConditionNow(0, List.of(), List.of()));
    }

    /** Returns the message that conditions of one type have lasted, or are over. */
    public Message ofConditions(List<ListedCondition> conditions, Instant raised, boolean isOver, Instant now) {
        String rule = "conditions/" + conditions.get(0).type().id();
        String incident = site + "/" + rule + "/" + broker + "/" + raised.toEpochMilli();
        List<ListedCondition> named =
                conditions.stream().limit(ConditionNow.MAX_NAMES).toList();
        String text = named.stream()
                .map(listed -> isOver ? listed.cause() : listed.message())
                .collect(Collectors.joining(
                        ". ", (isOver ? "Resolved in site " : "Problem in site ") + site + ": ", ""));
        NotificationMessage.Builder message = NotificationMessage.newBuilder()
                .setId(isOver ? incident + "/over" : incident)
                .setText(text)
                .setNotification(unlogged(rule, incident, isOver, isOver ? now : raised));
        named.forEach(listed -> message.addConditions(ConditionMessages.toProto(listed)));
        return message(message);
    }

    /** Returns the message that the servers which check passwords or issue tokens were changed. */
    public Message ofSignInServers(AuditEntry entry, List<AuditChange> changes) {
        String incident = site + "/sign-in-servers/" + entry.position();
        String what = changes.stream().map(NotificationMessages::text).collect(Collectors.joining("; "));
        String who = entry.origin().map(Origin::identity).orElse("the local administrator");
        return message(
                incident,
                who + " changed the sign-in servers of site " + site + ": " + what + "; see 'usher audit list'",
                unlogged(
                        "sign-in-servers",
                        incident,
                        false,
                        Instant.ofEpochMilli(entry.time().epochMillis())),
                new ConditionNow(0, List.of(), List.of()));
    }

    private static String text(AuditChange change) {
        if (change.after().isEmpty()) {
            return change.field() + " was unset";
        }
        return change.field()
                + (change.after().contains("-----BEGIN") ? " has other certificates" : " is now " + change.after());
    }

    private static io.usher.proto.v1.Notification unlogged(String rule, String incident, boolean isOver, Instant time) {
        return io.usher.proto.v1.Notification.newBuilder()
                .setRule(rule)
                .setChange(isOver ? Change.CHANGE_RESOLVED : Change.CHANGE_RAISED)
                .setIncident(incident)
                .setEventTime(Timestamps.fromMillis(time.toEpochMilli()))
                .build();
    }

    /** Returns the message that tests a target. */
    public Message ofTest(Instant now) {
        return message(
                site + "/test/" + broker + "/" + now.toEpochMilli(),
                "Test: broker " + broker + " of site " + site + " can send notifications here",
                io.usher.proto.v1.Notification.newBuilder()
                        .setRule("test")
                        .setEventTime(Timestamps.fromMillis(now.toEpochMilli()))
                        .build(),
                new ConditionNow(0, List.of(), List.of()));
    }

    private String text(Notification notification, ConditionNow present) {
        NotificationCondition condition = notification.condition();
        String where = condition.pool().map(pool -> "pool " + pool + " of ").orElse("") + "site " + site;
        String unit = condition.measure() == NotificationMeasure.SEATS ? "%" : "";
        boolean hasTurned = present.found() > condition.above() == notification.isResolution();
        return (notification.isResolution() ? "Resolved" : notification.rule()) + ": "
                + state(condition.measure(), present.found(), where) + names(present)
                + (hasTurned ? "; it was " + notification.found() + unit + " at " + second(notification.time()) : "")
                + (condition.measure() == NotificationMeasure.UNHEALTHY_HOSTS ? causes(present.hosts()) : "");
    }

    private static String causes(List<Host> hosts) {
        return HealthWarnings.byCause(hosts).stream()
                .map(warning -> "; " + warning)
                .collect(Collectors.joining());
    }

    private static String state(NotificationMeasure measure, int found, String where) {
        return switch (measure) {
            case SEATS -> found + "% of the seats of " + where + " are in use";
            case SESSIONS -> where + " has " + counted(found, "session");
            case LOST_HOSTS -> counted(found, "host") + " of " + where + (found == 1 ? " is lost" : " are lost");
            case FAILED_HOSTS -> counted(found, "host") + " of " + where + " failed to start, stop or reset";
            case UNHEALTHY_HOSTS ->
                counted(found, "host") + " of " + where + (found == 1 ? " is" : " are") + " unhealthy";
            case STOPPED_SCHEDULES -> counted(found, "schedule") + " of " + where + " aborted the latest run";
            case DOWN_GATEWAYS -> counted(found, "gateway") + " of " + where + (found > 1 ? " are down" : " is down");
            case EXPIRING_GATEWAYS -> where + " has " + counted(found, "gateway") + " with an expiring certificate";
        };
    }

    private static String counted(int number, String noun) {
        return (number == 0 ? "no" : number) + " " + noun + (number == 1 ? "" : "s");
    }

    private static Instant second(LogTime time) {
        return Instant.ofEpochMilli(time.epochMillis()).truncatedTo(ChronoUnit.SECONDS);
    }

    private static String names(ConditionNow present) {
        List<String> names = Stream.concat(
                        present.hosts().stream().map(host -> host.id().value()),
                        present.gateways().stream().map(GatewayId::value))
                .toList();
        if (names.isEmpty()) {
            return "";
        }
        int others = present.found() - names.size();
        return names.stream().collect(Collectors.joining(", ", " (", ""))
                + (others > 0 ? " and " + others + " more)" : ")");
    }

    private Message message(String id, String text, io.usher.proto.v1.Notification sent, ConditionNow present) {
        return message(NotificationMessage.newBuilder()
                .setId(id)
                .setText(text)
                .addAllHosts(present.hosts().stream()
                        .map(host -> Names.of(host.id()))
                        .toList())
                .addAllGateways(present.gateways().stream().map(Names::of).toList())
                .setNotification(
                        sent.toBuilder().clearDelivery().clearAttemptCount().clearProblem()));
    }

    private Message message(NotificationMessage.Builder message) {
        message.setSite(site.value()).setBroker(broker.value());
        try {
            return new Message(
                    message.getId(), message.getText(), JsonFormat.printer().print(message));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a notification could not be written as JSON", e);
        }
    }
}
