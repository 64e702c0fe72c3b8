package io.usher.core.model.factor;

import io.usher.core.model.LogTime;

/**
 * A second factor of a user.
 *
 * @param counter the latest time step of TOTP that was accepted, or the signature counter of a passkey
 */
public record Factor(Credential credential, long counter, LogTime enrolled) {

    public FactorKind kind() {
        return credential.kind();
    }

    /** Whether a counter has not been seen yet. Passkeys that are synced between devices always report 0. */
    public boolean isFresh(long shown) {
        return shown > counter || (kind() == FactorKind.PASSKEY && shown == 0 && counter == 0);
    }
}
