package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;

/**
 * Permits the next certificate of a machine or person. It is in the log so that it has an order with revocations.
 *
 * @param name the common name of the presented certificate
 * @param presentedKeySha256 SHA-256 of its public key, in hexadecimal
 * @param presentedIssued when it was issued
 * @param keySha256 the same hash of the key for the next certificate
 * @param address where the call came from, for the access record; may be empty
 */
public record RenewCertificate(
        JoinPurpose purpose,
        String name,
        String presentedKeySha256,
        LogTime presentedIssued,
        String keySha256,
        String address)
        implements Command {

    public RenewCertificate {
        Identifier.requireText("name of the machine or user", name, Enrollment.MAX_NAME);
        JoinToken.requireHash(presentedKeySha256);
        JoinToken.requireHash(keySha256);
        if (!address.isEmpty()) {
            Identifier.requireText("address", address, Origin.MAX_IDENTITY);
        }
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
