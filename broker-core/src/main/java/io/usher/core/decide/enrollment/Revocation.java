package io.usher.core.decide.enrollment;

import io.usher.core.command.Answer;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.decide.common.HostSignIns;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.CertificatesRevoked;
import io.usher.core.event.Event.EnrollmentForgotten;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whom a revocation covers, up to which time, and what it displaces. */
public final class Revocation {

    private static final String COMMON_NAME = "cn:";

    private Revocation() {}

    /** Decides on a revocation that was asked for. */
    public static Ruling decide(BrokerView view, LogTime now, RevokeCertificates command) {
        List<RevokedHolder> holders = all(view, now, command);
        // Logouts must not use up the revocations that administrators need.
        int bound = Limits.REVOKED_HOLDERS / (RevokedHolder.isUnitOfLogin(command.unit()) ? 2 : 1);
        if (!fit(view, holders, bound)) {
            return tooMany(bound);
        }
        RevokedHolder named = holders.getFirst();
        List<Event> events = new ArrayList<>(HostSignIns.endByRevocation(view, named));
        person(view, command).ifPresent(person -> events.addAll(person.tokenRemovals(now)));
        // A CA rotation must not wait for a login that has ended.
        view.security().enrollments().of(JoinPurpose.USER, commonName(command).orElse("")).stream()
                .filter(login ->
                        login.keySha256().map(RevokedHolder::unitOfLogin).equals(Optional.of(command.unit())))
                .forEach(login -> events.add(new EnrollmentForgotten(login)));
        holders.stream().skip(1).forEach(other -> events.add(new CertificatesRevoked(other)));
        return adding(view, named, new Ruling(new Answer.Done(), events));
    }

    /** The holder that a command names, and then the other spellings under which that person has logins. */
    public static List<RevokedHolder> all(BrokerView view, LogTime now, RevokeCertificates command) {
        List<RevokedHolder> holders = Stream.concat(
                        Stream.of(command.name()),
                        person(view, command).stream()
                                .flatMap(Person::namesOfLogins)
                                .map(name -> COMMON_NAME + name))
                .distinct()
                .map(name -> of(view, now, new RevokeCertificates(name, command.unit(), command.clock())))
                .toList();
        // With one time for all, they displace the same older revocations.
        LogTime until = holders.stream().map(RevokedHolder::until).reduce(now, LogTime::max);
        return holders.stream()
                .map(holder -> new RevokedHolder(holder.name(), holder.unit(), until))
                .toList();
    }

    private static Optional<Person> person(BrokerView view, RevokeCertificates command) {
        return commonName(command)
                .filter(name -> command.unit().equals(JoinPurpose.USER.unit())
                        && view.featureLevel().covers(FeatureLevel.REVOKING_REMOVALS))
                .map(name -> new Person(view, name));
    }

    private static Optional<String> commonName(RevokeCertificates command) {
        return Optional.of(command.name())
                .filter(name -> name.startsWith(COMMON_NAME))
                .map(name -> name.substring(COMMON_NAME.length()));
    }

    /** Whether the table stays within a bound with these holders. */
    static boolean fit(BrokerView view, List<RevokedHolder> holders, int bound) {
        RoleTable table = view.roles();
        for (RevokedHolder holder : holders) {
            table = table.revoking(holder);
        }
        return table.revoked().size() <= bound;
    }

    static Ruling tooMany(int bound) {
        return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "holders of revoked certificates", "bound", bound);
    }

    /** Covers all certificates so far. They may be dated ahead of log time, as may an earlier revocation. */
    static RevokedHolder of(BrokerView view, LogTime now, RevokeCertificates command) {
        LogTime until = Stream.of(JoinPurpose.values())
                .filter(purpose ->
                        purpose.unit().equals(command.unit()) && command.name().startsWith(COMMON_NAME))
                .flatMap(purpose ->
                        view
                                .security()
                                .enrollments()
                                .of(purpose, command.name().substring(COMMON_NAME.length()))
                                .stream())
                .map(Enrollment::issued)
                .reduce(now.max(command.clock().orElse(now)), LogTime::max);
        RevokedHolder holder = new RevokedHolder(command.name(), command.unit(), until);
        return view.roles().revoked().stream()
                .filter(earlier -> earlier.isSame(holder) && earlier.until().isAfter(until))
                .filter(earlier -> view.featureLevel().covers(FeatureLevel.LASTING_REVOCATIONS))
                .findFirst()
                .orElse(holder);
    }

    /**
     * Adds a revocation to a ruling. It may displace those whose certificates have all expired. The machines that these
     * covered are forgotten with them, since a known key is renewed even after its certificate has expired.
     */
    public static Ruling adding(BrokerView view, RevokedHolder holder, Ruling ruling) {
        List<RevokedHolder> displaced = view.roles().revoked().stream()
                .filter(old -> old.isOver(holder.until()) && !holder.isSame(old))
                .toList();
        Ruling result = ruling;
        for (JoinPurpose purpose : List.of(JoinPurpose.HOST, JoinPurpose.GATEWAY)) {
            for (RevokedHolder old : displaced) {
                for (Enrollment known : covered(view, purpose, old)) {
                    result = result.with(new EnrollmentForgotten(known));
                }
            }
        }
        return result.with(new CertificatesRevoked(holder));
    }

    private static List<Enrollment> covered(BrokerView view, JoinPurpose purpose, RevokedHolder revoked) {
        if (!purpose.unit().equals(revoked.unit()) || !revoked.name().startsWith(COMMON_NAME)) {
            return List.of();
        }
        return view.security().enrollments().of(purpose, revoked.name().substring(COMMON_NAME.length())).stream()
                .filter(known -> revoked.covers(known.issued()))
                .toList();
    }
}
