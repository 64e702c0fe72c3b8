package io.usher.core.decide.enrollment;

import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.EnrollmentChange;
import io.usher.core.event.Event;
import io.usher.core.event.Event.EnrollmentChanged;
import io.usher.core.event.Event.EnrollmentForgotten;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What the site knows about the name of a machine or person at one moment. */
record HolderName(BrokerView view, LogTime now, JoinPurpose purpose, String name) {

    Collection<Enrollment> enrollments() {
        return view.security().enrollments().of(purpose, name);
    }

    Optional<Enrollment> withKey(String keySha256) {
        return enrollments().stream().filter(known -> known.hasKey(keySha256)).findFirst();
    }

    /** The one enrollment of a machine. */
    Optional<Enrollment> ofMachine() {
        return purpose == JoinPurpose.USER
                ? Optional.empty()
                : enrollments().stream().findFirst();
    }

    Optional<Host> host() {
        if (purpose != JoinPurpose.HOST) {
            return Optional.empty();
        }
        try {
            return view.host(new HostId(name));
        } catch (IllegalArgumentException e) {
            // Not every common name is a valid host id.
            return Optional.empty();
        }
    }

    Optional<RevokedHolder> revocation() {
        return view.roles().revoked().stream()
                .filter(RevokedHolder.of(purpose, name, now)::isSame)
                .findFirst();
    }

    boolean isRevoked(LogTime issued) {
        return revocation().filter(revoked -> revoked.covers(issued)).isPresent();
    }

    /** Whether a person has logged out with this key. */
    boolean isLoggedOut(String keySha256, LogTime issued) {
        return view.roles().isRevoked(List.of("cn:" + name, RevokedHolder.unitOfLogin(keySha256)), issued);
    }

    /** Whether this is a host with a key from the site's CA that was removed, and has not joined again. */
    boolean needsToken() {
        return view.featureLevel().covers(FeatureLevel.REVOKING_REMOVALS)
                && host().isEmpty()
                && ofMachine()
                        .filter(known -> known.removed() && known.keySha256().isPresent())
                        .isPresent();
    }

    /** Whether a certificate of an enrollment may still be accepted. */
    boolean isValid(Enrollment enrollment) {
        return !enrollment.isOver(now) && !isRevoked(enrollment.issued());
    }

    /** The time for the next certificate: now, unless it would count as revoked, or as older than the last one. */
    LogTime issueTime() {
        LogTime latest = enrollments().stream().map(Enrollment::issued).reduce(now, LogTime::max);
        return revocation().map(revoked -> latest.max(revoked.firstValid())).orElse(latest);
    }

    /** Whether a person has as many logins as are recorded. */
    boolean hasNoRoom() {
        return enrollments().stream().filter(this::isValid).count() >= Limits.LOGINS_OF_USER;
    }

    /**
     * Decides on the events that record an enrollment, unless the table is full.
     *
     * @param ruling is given the events
     */
    Ruling recording(Enrollment next, EnrollmentChange change, Function<List<Event>, Ruling> ruling) {
        List<Event> events = new ArrayList<>();
        boolean isKnown =
                ofMachine().or(() -> next.keySha256().flatMap(this::withKey)).isPresent();
        if (!isKnown) {
            displaced().forEach(old -> events.add(new EnrollmentForgotten(old)));
            if (view.security().enrollments().of(purpose).size() - events.size() >= Limits.ENROLLMENTS) {
                return Ruling.refuse(
                        RefusalReason.TOO_MANY, "kind", "enrolled " + kind() + "s", "bound", Limits.ENROLLMENTS);
            }
        }
        events.add(new EnrollmentChanged(next, change));
        return ruling.apply(events);
    }

    /** The login that was renewed longest ago if the person has too many, or all expired ones of a full table. */
    private List<Enrollment> displaced() {
        if (enrollments().size() >= Limits.LOGINS_OF_USER) {
            return enrollments().stream().min(Comparator.comparing(Enrollment::issued)).stream()
                    .toList();
        }
        Collection<Enrollment> all = view.security().enrollments().of(purpose);
        return all.size() < Limits.ENROLLMENTS
                ? List.of()
                : all.stream().filter(old -> old.isOver(now)).toList();
    }

    Ruling refuse(RefusalReason reason) {
        return Ruling.refuse(reason, "kind", kind(), "name", name);
    }

    private String kind() {
        return switch (purpose) {
            case BROKER -> "broker";
            case HOST -> "host";
            case GATEWAY -> "gateway";
            case USER -> "user";
        };
    }
}
