package io.usher.core;

import io.usher.core.command.Answer.CertificatePermitted;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.gateway.GatewayCertificate;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.HourlyUse;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionParts;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImageBuilder;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adapts the state when log time is set. A step back moves every time that would then lie in the future, so that
 * leases, sign-ins and tokens keep the time that they had left, and nothing that has expired is valid again. A step
 * forward counts as time that has passed, except for the leases of sessions and the permits to call drivers, on which
 * hosts and brokers rely.
 *
 * <p>It walks the records themselves, so that a time in a new component cannot be forgotten.
 *
 * @param position of the command
 */
record LogTimeStep(LogTime from, LogTime to, LogPosition position) {

    /** Their times are also in certificates, are covered by a hash, or were chosen by an administrator. */
    private static final List<Class<?>> FIXED = List.of(
            Enrollment.class,
            GatewayCertificate.class,
            RevokedHolder.class,
            CertificatePermitted.class,
            AuditEntry.class,
            ScheduleSettings.class);

    StateImage applyTo(StateImage image) {
        if (isBack()) {
            return (StateImage) moved(image);
        }
        return new StateImageBuilder(image)
                .sessions(image.sessions().stream().map(this::session).toList())
                .hosts(image.hosts().stream().map(this::withPermitMoved).toList())
                .build();
    }

    private boolean isBack() {
        return from.isAfter(to);
    }

    private Object moved(Object value) {
        if (value instanceof LogTime time) {
            return time.isAfter(isBack() ? to : from)
                    ? time.plus(Duration.ofMillis(to.epochMillis() - from.epochMillis()))
                    : time;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::moved).toList();
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(this::moved);
        }
        if (value instanceof Session session) {
            return session(session);
        }
        if (value instanceof Host host) {
            return withoutTickets((Host) components(host));
        }
        if (value instanceof UsageHistory history) {
            return usage(history);
        }
        return value instanceof Record composite && !FIXED.contains(value.getClass()) ? components(composite) : value;
    }

    private Session session(Session session) {
        return new Session((SessionParts) components(session.parts()));
    }

    private Host withPermitMoved(Host host) {
        Host moved = host.power()
                .map(power -> host.with(power.withPermit(permit(power.permit()))))
                .orElse(host);
        return moved.cloned()
                .map(clone -> moved.with(clone.withCreation(permit(clone.creation()))))
                .orElse(moved);
    }

    private Optional<PowerPermit> permit(Optional<PowerPermit> given) {
        return given.map(permit -> (PowerPermit) components(permit));
    }

    /** A host refuses tickets by a time that never goes back within one incarnation. */
    private Host withoutTickets(Host host) {
        Registration before = host.registration();
        Registration next = new Registration(
                new HostIncarnation(position),
                before.agentInstance(),
                before.endpoint(),
                before.sessionLimit(),
                before.capabilities());
        return host.isUp() ? host.with(next, host.status().withEpoch(0), host.changed()) : host;
    }

    /** Hours that have yet to come are dropped. */
    private UsageHistory usage(UsageHistory history) {
        long present = to.epochMillis() / HourlyUse.HOUR_MILLIS;
        List<HourlyUse> hours = new ArrayList<>(history.changes());
        if (hours.isEmpty() || hours.get(hours.size() - 1).hour() <= present) {
            return history;
        }
        HourlyUse latest = hours.get(hours.size() - 1);
        hours.removeIf(use -> use.hour() >= present);
        hours.add(HourlyUse.steady(present, latest.last()));
        return new UsageHistory(history.pool(), hours);
    }

    private Object components(Record composite) {
        RecordComponent[] components = composite.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        boolean isChanged = false;
        try {
            for (int i = 0; i < components.length; i++) {
                Object before = components[i].getAccessor().invoke(composite);
                types[i] = components[i].getType();
                values[i] = moved(before);
                isChanged |= !values[i].equals(before);
            }
            return isChanged ? composite.getClass().getConstructor(types).newInstance(values) : composite;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot move the times of " + composite.getClass(), e);
        }
    }
}
