package io.usher.core.model.host;

import java.util.Optional;

/**
 * The recorded identity of an agentless host.
 *
 * @param proof of the trusted identity; NONE if it was the first that was seen; MISSING if none is trusted yet
 * @param presented another identity that was last seen at its address, and is not trusted
 */
public record HostTrust(HostIdentity trusted, IdentityProof proof, Optional<HostIdentity> presented) {

    /** Returns the record of a host's first identity. */
    public static HostTrust of(HostIdentity first, IdentityProof proof) {
        return proof == IdentityProof.MISSING
                ? new HostTrust(new HostIdentity("", false), proof, Optional.of(first))
                : new HostTrust(first, proof, Optional.empty());
    }

    /** Whether any identity has been trusted. */
    public boolean isEstablished() {
        return proof != IdentityProof.MISSING;
    }

    /** Returns the record after an identity was seen. Only an administrator can accept a downgrade. */
    public HostTrust after(HostIdentity seen, IdentityProof given) {
        if (!isEstablished()) {
            return of(seen, given);
        }
        if (given == IdentityProof.MISSING) {
            return after(seen, IdentityProof.NONE);
        }
        boolean isSameCertificate = seen.certificate().equals(trusted.certificate());
        boolean isAccepted = given == IdentityProof.ADMINISTRATOR
                || (!seen.isDowngradeOf(trusted) && (isSameCertificate || given != IdentityProof.NONE));
        if (!isAccepted) {
            return new HostTrust(trusted, proof, Optional.of(seen));
        }
        // Probes must not erase that Kerberos works with this host.
        boolean keepsProof = isSameCertificate && !seen.isDowngradeOf(trusted) && given != IdentityProof.KERBEROS;
        return of(seen, keepsProof ? proof : given);
    }

    /** Whether a logon may prove the presented identity, because Kerberos has worked with this host before. */
    public boolean awaitsKerberos() {
        return proof == IdentityProof.KERBEROS
                && presented.filter(seen -> !seen.isDowngradeOf(trusted)).isPresent();
    }
}
