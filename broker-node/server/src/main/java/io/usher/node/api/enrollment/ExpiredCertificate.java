package io.usher.node.api.enrollment;

import com.google.protobuf.ByteString;
import io.usher.core.command.RenewCertificate;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;

/**
 * The rules for a certificate that comes in a request, because TLS accepts no expired one. A certificate is public, so
 * only the key that the site has recorded is renewed: a replayed request is useless without that key.
 */
final class ExpiredCertificate {

    /** From the last renewal, which leaves a year after the expiry. Discarded machines must not stay keys for ever. */
    private static final Duration LONGEST_ABSENCE = SiteAuthority.OF_MACHINES.plusDays(365);

    private static final int MAX_BYTES = 8 << 10;

    private ExpiredCertificate() {}

    static X509Certificate parse(ByteString der) {
        if (der.size() > MAX_BYTES) {
            throw new IllegalArgumentException("expected at most " + MAX_BYTES + " bytes, found " + der.size());
        }
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der.newInput());
        } catch (CertificateException e) {
            throw new IllegalArgumentException("expected an X.509 certificate in DER", e);
        }
    }

    /** TLS checks this for any other certificate. */
    static boolean isOnRevocationList(X509Certificate certificate, TlsDirectory directory) {
        try {
            return AuthorityBundle.read(directory.authority()).revocationLists().stream()
                    .anyMatch(list -> list.isRevoked(certificate));
        } catch (IOException e) {
            throw new UncheckedIOException("the site's CA cannot be read", e);
        }
    }

    /** Whether a machine of the site asks for its own key. A person's login ends when it is not used. */
    static boolean isRenewable(BrokerView view, RenewCertificate command) {
        return command.purpose() != JoinPurpose.USER
                && command.keySha256().equals(command.presentedKeySha256())
                && view.security().enrollments().of(command.purpose(), command.name()).stream()
                        .anyMatch(known -> isOf(known, command)
                                && known.issued().plus(LONGEST_ABSENCE).isAfter(view.now())
                                && !hasLeft(view, known));
    }

    /** A certificate from before the latest join may fall under a revocation that the site no longer keeps. */
    private static boolean isOf(Enrollment known, RenewCertificate command) {
        return known.hasKey(command.keySha256())
                && command.presentedIssued().epochMillis() / 1000
                        >= known.enrolled().epochMillis() / 1000;
    }

    private static boolean hasLeft(BrokerView view, Enrollment known) {
        return known.removed()
                && view.hosts().stream().noneMatch(host -> host.id().value().equals(known.name()));
    }
}
