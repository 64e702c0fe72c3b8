package io.usher.core.decide.enrollment;

import io.usher.core.command.Answer.CertificatePermitted;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RenewCertificate;
import io.usher.core.decide.authority.Holders;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.EnrollmentChange;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.security.Enrollment;
import io.usher.core.state.BrokerView;
import java.util.Optional;

/** Rules of renewals. The API checks beforehand that the caller has the key of a certificate from the site's CA. */
public final class RenewalDecider {

    public static final CommandTable<RenewalDecider> COMMANDS =
            CommandTable.of(RenewalDecider::new).on(RenewCertificate.class, RenewalDecider::renew);

    private final BrokerView view;
    private final CommandContext context;

    private RenewalDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling renew(RenewCertificate command) {
        HolderName name = new HolderName(view, context.now(), command.purpose(), command.name());
        if (name.isRevoked(command.presentedIssued())
                || name.isLoggedOut(command.presentedKeySha256(), command.presentedIssued())
                || name.needsToken()) {
            return name.refuse(RefusalReason.CERTIFICATE_REVOKED);
        }
        if ((view.securitySettings().strict() && !mayHaveKey(name, command))
                || mayBeForged(command)
                || isOfFormerClone(name, command)) {
            return name.refuse(RefusalReason.KEY_NOT_ENROLLED);
        }
        Enrollment next = renewed(name, command);
        Optional<LogTime> ends = next.ends(view.securitySettings());
        if (ends.filter(end -> !end.isAfter(context.now())).isPresent()) {
            return name.refuse(RefusalReason.LOGIN_EXPIRED);
        }
        CertificatePermitted answer = new CertificatePermitted(next.issued(), ends);
        return name.recording(next, EnrollmentChange.RENEWED, events -> new Ruling(answer, events));
    }

    /**
     * A key that is not recorded is accepted where it displaces nobody: its certificate is older than the records. So
     * is a machine's certificate that is newer than its record: a broker issued it to the gateway beside it, or the
     * site was restored from an earlier backup.
     */
    private static boolean mayHaveKey(HolderName name, RenewCertificate command) {
        if (!command.keySha256().equals(command.presentedKeySha256())) {
            return false;
        }
        return name.withKey(command.keySha256()).isPresent()
                || name.ofMachine()
                        .map(known -> known.keySha256().isEmpty()
                                || command.presentedIssued().isAfter(known.issued()))
                        .orElseGet(() -> !name.hasNoRoom());
    }

    private static boolean isOfFormerClone(HolderName name, RenewCertificate command) {
        return name.host()
                .filter(Host::isFromTemplate)
                .filter(host -> host.cloned()
                        .filter(clone -> clone.keySha256().stream().allMatch(command.keySha256()::equals))
                        .filter(clone ->
                                clone.hasJoined() && command.keySha256().equals(command.presentedKeySha256()))
                        .isEmpty())
                .isPresent();
    }

    /** The key of a CA that is being replaced may be stolen, so its certificates prove nothing by themselves. */
    private boolean mayBeForged(RenewCertificate command) {
        return view.security().rotations().inProgress().isPresent()
                && !(command.keySha256().equals(command.presentedKeySha256())
                        && new Holders(view, context.now())
                                .knows(command.purpose(), command.name(), command.keySha256()));
    }

    private Enrollment renewed(HolderName name, RenewCertificate command) {
        Optional<Enrollment> own = name.withKey(command.presentedKeySha256());
        Optional<Enrollment> known = own.or(name::ofMachine);
        return new Enrollment(
                command.purpose(),
                command.name(),
                Optional.of(command.keySha256()),
                name.host().map(Host::pool).or(() -> known.flatMap(Enrollment::pool)),
                own.map(Enrollment::enrolled).orElse(context.now()),
                name.issueTime(),
                known.filter(Enrollment::removed).isPresent());
    }
}
