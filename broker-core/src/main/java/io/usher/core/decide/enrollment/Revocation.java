package io.usher.core.decide.enrollment;

import io.usher.core.command.RevokeCertificates;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event.CertificatesRevoked;
import io.usher.core.event.Event.EnrollmentForgotten;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.stream.Stream;

/** Up to which time a revocation counts, and what it displaces. */
public final class Revocation {

    private static final String COMMON_NAME = "cn:";

    private Revocation() {}

    /** Covers all certificates so far. They may be dated ahead of log time, as may an earlier revocation. */
    public static RevokedHolder of(BrokerView view, LogTime now, RevokeCertificates command) {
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
