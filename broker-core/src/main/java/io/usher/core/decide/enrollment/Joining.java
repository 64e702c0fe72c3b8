package io.usher.core.decide.enrollment;

import io.usher.core.command.Answer.CertificatePermitted;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.EnrollmentChange;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.Optional;

/** Whether the holder of a valid join token gets the name that it asks for. */
public final class Joining {

    private final BrokerView view;
    private final HolderName name;
    private final String keySha256;

    public Joining(BrokerView view, LogTime now, JoinPurpose purpose, String name, String keySha256) {
        this.view = view;
        this.name = new HolderName(view, now, purpose, name);
        this.keySha256 = keySha256;
    }

    /** Whether it holds the name with this key already, as after a join that was interrupted. */
    public boolean isRepeated(Optional<PoolId> pool) {
        return name.withKey(keySha256)
                .filter(known ->
                        name.isValid(known) && !known.removed() && known.pool().equals(pool))
                .isPresent();
    }

    /** Records the enrollment, or refuses it. */
    public Ruling decide(Optional<PoolId> pool) {
        if (name.host().filter(Host::isFromTemplate).isPresent()) {
            return name.refuse(RefusalReason.NAME_IN_USE);
        }
        if (name.withKey(keySha256).isPresent()) {
            return record(pool, name.issueTime());
        }
        if (!view.securitySettings().strict()) {
            return isOfRunningHost() ? name.refuse(RefusalReason.NAME_IN_USE) : record(pool, name.issueTime());
        }
        return switch (name.purpose()) {
            // An administrator has put the name into the token.
            case USER -> record(pool, name.issueTime());
            case BROKER ->
                hasMember("")
                        ? Ruling.refuse(RefusalReason.BROKER_ID_IN_USE, "broker", name.name())
                        : record(pool, name.issueTime());
            case HOST, GATEWAY -> isInUse() ? name.refuse(RefusalReason.NAME_IN_USE) : takeOver(pool);
        };
    }

    /** Records a clone. Its predecessors need no revocation, since each certificate names its own machine. */
    public Ruling asClone(PoolId pool) {
        return record(Optional.of(pool), name.issueTime());
    }

    /** A machine that is being reinstalled is not up, so this is a second one with the same name. */
    private boolean isOfRunningHost() {
        return name.purpose() == JoinPurpose.HOST
                && name.host().filter(Host::isUp).isPresent()
                && name.ofMachine().flatMap(Enrollment::keySha256).isPresent()
                && isInUse();
    }

    private boolean isInUse() {
        Optional<Enrollment> known = name.ofMachine();
        if (known.isEmpty()) {
            // Joined before enrollments were recorded, or got its certificate from the broker beside it.
            boolean exists = name.purpose() == JoinPurpose.HOST ? name.host().isPresent() : hasMember("gateway-");
            return exists && name.revocation().filter(this::isStillShutOut).isEmpty();
        }
        return !name.isRevoked(known.get().issued())
                && (name.host().isPresent()
                        || (name.isValid(known.get()) && !known.get().removed()));
    }

    /** A host that came up after a revocation has a later certificate. */
    private boolean isStillShutOut(RevokedHolder revoked) {
        return name.host()
                .filter(host -> host.isUp() && host.status().since().isAfter(revoked.until()))
                .isEmpty();
    }

    private boolean hasMember(String prefix) {
        return view.brokers().stream()
                .filter(BrokerProfile::isMember)
                .anyMatch(broker -> name.name().equals(prefix + broker.id().value()));
    }

    /** The certificate of a host that has left must not speak for its successor. */
    private Ruling takeOver(Optional<PoolId> pool) {
        Optional<RevokedHolder> revoked = name.ofMachine()
                .filter(name::isValid)
                .map(old -> old.revocation(name.now().max(old.issued())));
        if (revoked.isEmpty()) {
            return record(pool, name.issueTime());
        }
        // Holders of a token must not be able to use up the revocations that administrators need.
        if (view.roles().revoking(revoked.get()).revoked().size() > Limits.REVOKED_HOLDERS / 2) {
            return name.refuse(RefusalReason.NAME_IN_USE);
        }
        return Revocation.adding(view, revoked.get(), record(pool, revoked.get().firstValid()));
    }

    private Ruling record(Optional<PoolId> pool, LogTime issued) {
        Enrollment next =
                new Enrollment(name.purpose(), name.name(), Optional.of(keySha256), pool, name.now(), issued, false);
        CertificatePermitted answer = new CertificatePermitted(issued, next.ends(view.securitySettings()));
        return name.recording(next, EnrollmentChange.JOINED, events -> new Ruling(answer, events));
    }
}
