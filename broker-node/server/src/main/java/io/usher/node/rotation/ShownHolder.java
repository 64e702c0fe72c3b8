package io.usher.node.rotation;

import com.google.common.hash.Hashing;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.node.pki.Holder;
import io.usher.node.pki.SiteAuthority;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The holder that a certificate names, in the terms of an enrollment. */
public record ShownHolder(JoinPurpose purpose, String name, String keySha256) {

    public static ShownHolder of(Enrollment known) {
        return new ShownHolder(known.purpose(), known.name(), known.keySha256().orElseThrow());
    }

    /** Empty for a subject that the site's CA does not issue to hosts, gateways or people. */
    public static Optional<ShownHolder> of(X509Certificate certificate) {
        try {
            Holder holder = Holder.of(certificate);
            String key = Hashing.sha256()
                    .hashBytes(certificate.getPublicKey().getEncoded())
                    .toString();
            return purpose(holder.units()).map(purpose -> new ShownHolder(purpose, holder.commonName(), key));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static Optional<JoinPurpose> purpose(List<String> units) {
        if (units.equals(List.of(SiteAuthority.AGENTS))) {
            return Optional.of(JoinPurpose.HOST);
        }
        if (units.contains(SiteAuthority.GATEWAYS)
                && List.of(SiteAuthority.GATEWAYS, SiteAuthority.PORTALS).containsAll(units)) {
            return Optional.of(JoinPurpose.GATEWAY);
        }
        List<String> reserved =
                units.stream().filter(SiteAuthority.RESERVED_UNITS::contains).toList();
        return reserved.equals(List.of(SiteAuthority.USERS)) ? Optional.of(JoinPurpose.USER) : Optional.empty();
    }

    public boolean isOneOf(Holders holders) {
        return holders.knows(purpose, name, keySha256);
    }
}
