package io.usher.node.notice;

import io.usher.node.api.NotificationMessages;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies administrators of the conditions that last, and again when they are over. All conditions of a type form one
 * incident. Nothing is written to the log, so the primary raises them, and its successor raises them anew. A broker
 * resolves what it has raised, also after it has lost the leadership. Blocks; for one thread at a time.
 */
public final class ConditionAlerts {
    /** Longer than a restart or a failover. */
    static final Duration CRITICAL_AFTER = Duration.ofSeconds(30);
    /** Longer than a reboot. */
    static final Duration WARNING_AFTER = Duration.ofMinutes(5);
    /** So that a condition that comes and goes is one incident. */
    static final Duration RESOLVED_AFTER = Duration.ofMinutes(1);

    static final Duration RETRY = Duration.ofMinutes(2);

    private static final Duration GIVEN_UP_AFTER = Duration.ofMinutes(30);
    private static final Logger LOG = LoggerFactory.getLogger(ConditionAlerts.class);

    private final NotificationMessages messages;
    private final Receiver receiver;
    private final Map<ConditionType, Incident> incidents = new EnumMap<>(ConditionType.class);

    /**
     * @param conditions as they were when it was raised, so that every attempt sends the same message
     * @param retry when to try again; empty once it is delivered
     */
    private record Incident(
            List<ListedCondition> conditions, Instant raised, Instant lastSeen, Optional<Instant> retry) {
        Incident with(Instant seen, Optional<Instant> next) {
            return new Incident(conditions, raised, seen, next);
        }

        /** A problem of a machine that no longer reports is unknown, not over. */
        boolean concernsAny(Set<String> machines) {
            return conditions.stream()
                    .flatMap(listed -> listed.subjects().stream())
                    .anyMatch(machines::contains);
        }

        boolean isPausing(Instant now) {
            return retry.filter(now::isBefore).isPresent();
        }
    }

    public ConditionAlerts(NotificationMessages messages, Receiver receiver) {
        this.messages = messages;
        this.receiver = receiver;
    }

    /**
     * Sends what is due.
     *
     * @param mayRaise whether this broker leads, and the site wants these notifications
     */
    public void update(List<ListedCondition> conditions, boolean mayRaise, Instant now) {
        Set<String> silent = conditions.stream()
                .filter(listed -> listed.type() == ConditionType.GATEWAY_DOWN
                        || listed.type() == ConditionType.BROKER_UNREACHABLE)
                .flatMap(listed -> listed.subjects().stream())
                .collect(Collectors.toSet());
        for (ConditionType type : ConditionType.values()) {
            List<ListedCondition> present =
                    conditions.stream().filter(listed -> listed.type() == type).toList();
            if (mayRaise && present.stream().anyMatch(listed -> hasLasted(listed, now))) {
                incidents.putIfAbsent(type, new Incident(present, now, now, Optional.of(now)));
            }
            incidents.compute(
                    type,
                    (same, incident) -> incident == null
                            ? null
                            : next(incident, !present.isEmpty() || incident.concernsAny(silent), now)
                                    .orElse(null));
        }
    }

    private static boolean hasLasted(ListedCondition listed, Instant now) {
        return switch (listed.type().severity()) {
            case CRITICAL -> !listed.since().plus(CRITICAL_AFTER).isAfter(now);
            case WARNING -> !listed.since().plus(WARNING_AFTER).isAfter(now);
            case ADVICE -> false;
        };
    }

    /** Sends what is due, and returns the incident unless it has ended. */
    private Optional<Incident> next(Incident incident, boolean isPresent, Instant now) {
        Optional<Instant> later = Optional.of(now.plus(RETRY));
        if (isPresent) {
            boolean isDue = incident.retry().isPresent() && !incident.isPausing(now);
            return Optional.of(
                    isDue
                            ? incident.with(now, send(incident, false, now) ? Optional.empty() : later)
                            : incident.with(now, incident.retry()));
        }
        if (incident.lastSeen().plus(RESOLVED_AFTER).isAfter(now) || incident.isPausing(now)) {
            return Optional.of(incident);
        }
        boolean hasEnded = send(incident, true, now)
                || incident.lastSeen().plus(GIVEN_UP_AFTER).isBefore(now);
        return hasEnded ? Optional.empty() : Optional.of(incident.with(incident.lastSeen(), later));
    }

    private boolean send(Incident incident, boolean isOver, Instant now) {
        Message message = messages.ofConditions(incident.conditions(), incident.raised(), isOver, now);
        Optional<String> problem = receiver.tell(message);
        problem.ifPresentOrElse(
                why -> LOG.warn("notification {} was not delivered: {}", message.id(), why),
                () -> LOG.info("notification {} was delivered", message.id()));
        return problem.isEmpty();
    }
}
