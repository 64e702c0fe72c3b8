package io.usher.core.decide.authority;

import io.usher.core.model.LogTime;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The hosts, gateways and people that a rotation takes along. */
public record Holders(BrokerView view, LogTime now) {

    /** The lifetime of a person's certificate. */
    private static final Duration OF_PEOPLE = Duration.ofDays(30);

    /** Those whose key is recorded, and whose latest certificate has neither expired nor been revoked. */
    public List<Enrollment> known() {
        return Stream.of(JoinPurpose.HOST, JoinPurpose.GATEWAY, JoinPurpose.USER)
                .flatMap(purpose -> view.security().enrollments().of(purpose).stream())
                .filter(this::isKnown)
                .toList();
    }

    /** Whether the holder of a name and key is one of {@link #known}. */
    public boolean knows(JoinPurpose purpose, String name, String keySha256) {
        return view.security().enrollments().of(purpose, name).stream()
                .anyMatch(holder -> holder.hasKey(keySha256) && isKnown(holder));
    }

    private boolean isKnown(Enrollment holder) {
        RevokedHolder names = holder.revocation(holder.issued());
        boolean hasExpired = holder.isOver(now)
                || (holder.purpose() == JoinPurpose.USER
                        && now.isAfter(holder.issued().plus(OF_PEOPLE)));
        return holder.keySha256().isPresent()
                && !hasExpired
                && !view.roles().isRevoked(List.of(names.name(), names.unit()), holder.issued());
    }

    /** The known ones, except hosts that have left the site. */
    public List<Enrollment> expected() {
        SortedSet<String> hosts = new TreeSet<>();
        view.hosts().forEach(host -> hosts.add(host.id().value()));
        return known().stream()
                .filter(holder -> !holder.removed() || hosts.contains(holder.name()))
                .toList();
    }

    /** Whether a known holder has renewed in the rotation in progress. */
    public boolean hasRenewed(Enrollment holder) {
        return view.security().rotations().hasRenewed(holder.keySha256().orElseThrow());
    }

    /** Those who hold up the rotation. */
    public List<Enrollment> waiting() {
        return expected().stream().filter(holder -> !hasRenewed(holder)).toList();
    }

    /** The credentials with a valid key from the outgoing CA. Until its overlap ends, a program may still use it. */
    public List<ProgramCredential> waitingCredentials() {
        String next = view.security()
                .rotations()
                .inProgress()
                .flatMap(Rotation::authorities)
                .map(NewAuthorities::forClients)
                .orElse("");
        return view.roles().credentials().stream()
                .filter(credential -> credential.validKeys(now).anyMatch(key -> !next.equals(key.authoritySha256())))
                .toList();
    }

    /** Whether a holder or a credential holds up the rotation. */
    public boolean isAnyWaiting() {
        return !waiting().isEmpty() || !waitingCredentials().isEmpty();
    }
}
