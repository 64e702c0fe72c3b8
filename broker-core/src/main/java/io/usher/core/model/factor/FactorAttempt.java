package io.usher.core.model.factor;

/**
 * What a broker found when it checked a second factor. Whether that counts is decided in the log.
 *
 * @param evidence the key id of the credential that fits, the address, or the provider's claim; empty if nothing fits
 * @param counter the time step of the code, or the signature counter of the passkey
 * @param challenge what the passkey has signed
 */
public record FactorAttempt(FactorKind kind, String evidence, long counter, String challenge) {

    /** An attempt that fits no factor of the user. */
    public static FactorAttempt wrong(FactorKind kind) {
        return new FactorAttempt(kind, "", 0, "");
    }
}
