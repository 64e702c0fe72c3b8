package io.usher.core.model.factor;

/** What a sign-in shows beside the first factor. */
public enum FactorKind {
    /** A code of an authenticator app. */
    TOTP,
    /** A signature of a WebAuthn authenticator. */
    PASSKEY,
    /** The address of the client, in a network that is exempt. */
    NETWORK,
    /** A claim of the OpenID Connect provider that it has checked a second factor. */
    PROVIDER;

    /** Whether users enroll factors of this kind. */
    public boolean isEnrolled() {
        return this == TOTP || this == PASSKEY;
    }
}
